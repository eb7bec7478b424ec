package org.quorate.postgres.core.fact;

/** The attributes that a node has for a database while its instance runs. */
public enum Attribute {
    /** A {@link NodeState}. */
    STATE("postgres-", "-state"),
    /** For rgmanager's choice of the primary. */
    SCORE("master-", ""),
    /** For clustat. */
    NOTE("note-", ""),
    /** The time of the copy's last commit, for clustat while there is no primary. */
    AGE("age-", ""),
    /** The bytes that a replica has yet to replay; the primary writes it. */
    LAG("lag-", ""),
    /** 1 on the nodes to which readers should go; the primary writes it. */
    READABLE("readable-", ""),
    /** For {@code quorate check}. */
    FINDINGS("findings-", ""),
    /** The primary's replication slots. */
    SLOTS("postgres-", "-slots"),
    /** The bytes that the node's WAL may take: what it takes now, and what is free beside it. */
    ROOM("postgres-", "-room"),
    /** A digest of each setting in the node's configuration files. */
    SETTINGS("postgres-", "-settings"),
    /** The password that the node's server accepts, by its name, and then the node's addresses. */
    LOGIN("postgres-", "-login"),
    /** A {@link LoginReport}. */
    TRIALS("postgres-", "-trials"),
    /** A {@link LoginReport} of the requests to {@code role_port}. */
    PORT("postgres-", "-port"),
    /** The slots and unlogged tables that a switchover could lose. It outlasts a stop of the instance. */
    HOLDINGS("postgres-", "-holdings"),
    /** How far the archiver of a primary has come. It outlasts a stop of the instance. */
    ARCHIVER("postgres-", "-archiver"),
    /** A {@link Watermark}. Unlike the others, it is stored on the nodes' disks. */
    WATERMARK("postgres-", "-watermark"),
    /** An order of the administrator. It outlasts a stop of the instance. */
    ORDER("postgres-", "-order");

    private final String prefix;
    private final String suffix;

    Attribute(String prefix, String suffix) {
        this.prefix = prefix;
        this.suffix = suffix;
    }

    /** Its name for the resource with this name. */
    public String nameFor(String resource) {
        return prefix + resource + suffix;
    }
}
