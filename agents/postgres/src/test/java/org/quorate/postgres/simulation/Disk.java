package org.quorate.postgres.simulation;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;

/** The data directory of a simulated node. */
final class Disk {
    static final String SYSTEM = "7";

    /** Empty without a database. */
    Optional<Wal> wal = Optional.empty();
    /** A whole clone that is not installed yet. */
    Optional<Disk> staged = Optional.empty();
    Optional<Mark> mark = Optional.empty();
    final Set<Data.Flag> flags = EnumSet.noneOf(Data.Flag.class);
    Control.State state = Control.State.SHUT_DOWN;
    int checkpointTimeline = 1;
    /** The records that it has replayed at least. */
    int reached;
    ModelRoom room = ModelRoom.at(Optional.empty());
    /** The node whose supervisor has last started a server on it. */
    String owner = "";
    /** Whether its tablespace is not mounted. */
    boolean lacksPart;
    Confirmations confirmations = Confirmations.NONE;
    Optional<Comparison.Order> order = Optional.empty();
    /** The commits that the cluster's servers have written here, since the last server that somebody else started. */
    final Set<Wal.Entry> written = new HashSet<>();

    /** As a snapshot of its volume has it, without a backup label. */
    Disk snapshot() {
        var copy = new Disk();
        copy.wal = wal.map(Wal::snapshot);
        copy.mark = mark;
        copy.room = room.copy();
        copy.flags.addAll(flags);
        copy.state = state;
        copy.checkpointTimeline = checkpointTimeline;
        copy.reached = reached;
        copy.owner = owner;
        copy.confirmations = confirmations;
        copy.order = order;
        return copy;
    }

    /** As a backup of the running server has it. */
    Disk backup() {
        var copy = new Disk();
        copy.wal = wal.map(Wal::copy);
        copy.mark = mark;
        copy.order = order;
        copy.room = ModelRoom.at(copy.wal);
        copy.flags.addAll(List.of(Data.Flag.BACKUP, Data.Flag.STANDBY_SIGNAL));
        copy.state = Control.State.ARCHIVE_RECOVERY;
        copy.checkpointTimeline = wal.orElseThrow().timeline();
        copy.reached = wal.orElseThrow().entries.size();
        return copy;
    }

    void write(Mark next) {
        if (next.needsStandbySignal()) {
            flags.add(Data.Flag.STANDBY_SIGNAL);
        }
        mark = Mark.parse(next.text());
    }

    Data observe(int timeline, long freeBytes, long totalBytes, boolean readsWal) {
        if (wal.isEmpty() || staged.isPresent()) {
            return Data.of(staged.isPresent() ? Data.Content.CLONE : Data.Content.EMPTY, List.copyOf(flags));
        }
        var log = wal.get();
        long end = state == Control.State.SHUT_DOWN ? log.end() : log.endOf(reached);
        var part = new Inventory.Part(Inventory.Kind.WAL, "pg_wal", Inventory.Condition.WHOLE, freeBytes, totalBytes);
        var tablespace = new Inventory.Part(Inventory.Kind.TABLESPACE, "space",
                lacksPart ? Inventory.Condition.MISSING : Inventory.Condition.WHOLE, 1L << 40, 1L << 40);
        boolean restoring = flags.contains(Data.Flag.BACKUP) || flags.contains(Data.Flag.REWINDING);
        return new Data(Data.Content.DATABASE, new Control(SYSTEM, 15, state, checkpointTimeline, room.redo, end), mark,
                List.copyOf(flags), log.timeline(), log.forks(timeline),
                log.forks(log.timeline()).getOrDefault(timeline, 0L), room.remembered,
                new Inventory.OnDisk(List.of(part, tablespace), readsWal && !restoring ? log.endOfFiles() : 0, owner));
    }
}
