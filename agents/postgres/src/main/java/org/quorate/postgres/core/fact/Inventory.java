package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;

/**
 * The contents of a copy, from the evidence on its disks and from its server. No marker file has a say in it.
 *
 * @param system   PostgreSQL's system identifier; empty without a database
 * @param timeline the newest one of which it has WAL
 * @param walEnd   where its WAL ends, perhaps within a record; 0 if neither the disk nor the server was asked
 * @param parts    the data directory, pg_wal and the tablespaces, in that order; none without a database
 * @param slots    present only in a check of a server that answers
 * @param unlogged the unlogged tables that are not empty, in such a check of a primary
 */
public record Inventory(String system, int timeline, long walEnd, List<Part> parts, Optional<List<Upkeep.Slot>> slots,
        List<String> unlogged) {
    /**
     * The share of the inventory that needs no server.
     *
     * @param walEnd 0 while a server writes or receives WAL
     * @param owner  the node on which the cluster has last run the copy; empty if that is not known
     */
    public record OnDisk(List<Part> parts, long walEnd, String owner) {
        /** Without a database. */
        public static final OnDisk NONE = new OnDisk(List.of(), 0, "");

        public OnDisk {
            parts = List.copyOf(parts);
        }
    }

    /**
     * A directory of the copy, which may be a file system of its own.
     *
     * @param path       where its link leads, if it has one
     * @param freeBytes  the room on its file system that the server may use
     * @param totalBytes the size of that file system; 0 if the directory does not exist
     */
    public record Part(Kind kind, String path, Condition condition, long freeBytes, long totalBytes) {}

    /** The purpose of a part. */
    public enum Kind { DATA, WAL, TABLESPACE }

    /** How a part fits the data directory. */
    public enum Condition {
        WHOLE,
        /** It is absent or empty, as when it is not mounted. */
        MISSING,
        /** It is from another moment than the data directory, or from another copy. */
        MISMATCHED
    }

    static Inventory of(Data data, Server server) {
        long told = server.session().map(session -> Math.max(session.flushed(),
                Math.max(session.replay().received(), session.replay().replayed()))).orElse(0L);
        return new Inventory(data.control().system(), data.timeline(), Math.max(data.onDisk().walEnd(), told),
                data.onDisk().parts(), server.session().flatMap(Session::upkeep).map(Upkeep::slots),
                server.session().flatMap(Session::upkeep).map(Upkeep::unlogged).orElse(List.of()));
    }

    /** The part that has pg_wal; empty without a database. */
    public Optional<Part> wal() {
        return parts.stream().filter(part -> part.kind() == Kind.WAL).findFirst();
    }

    /** The tablespaces outside the data directory. */
    public List<Part> tablespaces() {
        return parts.stream().filter(part -> part.kind() == Kind.TABLESPACE).toList();
    }

    /** The bytes of WAL that a slot keeps from being removed. */
    public long heldBytes(Upkeep.Slot slot) {
        return slot.lost() || slot.restart() == 0 ? 0 : Math.max(0, walEnd - slot.restart());
    }
}
