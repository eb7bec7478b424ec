package org.quorate.config.postgres;

/**
 * An administrator's order to one instance. The command puts it into an attribute of that node, and the supervisor
 * deletes the attribute once it has taken the order. An order lapses at the next promotion.
 */
public enum InstanceOrder {
    CLONE,
    PROMOTE,
    /** There is a backup that needs no WAL from before the archive's gap. */
    BACKED_UP;

    /** The attribute of a node that holds an order for this resource. */
    public static String attribute(String resource) {
        return "postgres-" + resource + "-order";
    }

    /** The attribute of the cluster that holds the resource's record, whose first word counts the promotions. */
    public static String recordAttribute(String resource) {
        return "postgres-" + resource + "-record";
    }

    /** The attribute's value while the cluster has this record, which is empty before the first promotion. */
    public String text(String record) {
        return name() + " " + (record.isEmpty() ? "0" : record.split(" ", 2)[0]);
    }
}
