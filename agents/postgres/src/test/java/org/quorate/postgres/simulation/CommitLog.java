package org.quorate.postgres.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.WalScan;

/** All commits of a simulated cluster: what a reader of the WAL finds, and the invariants of rewinds and clones. */
final class CommitLog {
    static final String DESTROYED = "the last copy of an acknowledged commit is overwritten";

    /** Those that clients were told of, and that no administrator has given up. */
    final List<Wal.Entry> acknowledged = new ArrayList<>();
    /** Whether a comparison finds nothing, as if there were no proof. */
    boolean blind;
    private final World world;
    private final Map<Wal.Entry, Instant> times = new HashMap<>();

    CommitLog(World world) {
        this.world = world;
    }

    Instant now() {
        return Instant.EPOCH.plusNanos(world.now.nanos());
    }

    void written(Wal.Entry commit) {
        times.put(commit, now());
    }

    boolean isCommit(Wal.Entry entry) {
        return times.containsKey(entry);
    }

    private Commits among(List<Wal.Entry> entries) {
        return entries.stream().filter(this::isCommit).map(times::get).map(Commits::at)
                .reduce(Commits.NONE, Commits::and);
    }

    WalScan scan(Wal wal) {
        int whole = wal.readable().size();
        return wal.damaged.isEmpty() ? new WalScan(wal.end(), wal.endOfFiles(), Commits.NONE, false)
                : new WalScan(wal.endOf(whole), wal.endOf(whole),
                        among(wal.entries.subList(whole + 1, wal.entries.size())), whole + 1 < wal.entries.size());
    }

    Comparison compare(Disk copy, Disk primary) {
        var own = copy.wal.orElseThrow();
        var theirs = primary.wal.orElseThrow();
        int shared = own.sharedWith(theirs);
        var tails = new TreeMap<Integer, Comparison.Tail>();
        own.entries.stream().skip(shared).filter(entry -> !blind && isCommit(entry)).forEach(entry ->
                tails.merge(entry.timeline(), new Comparison.Tail(entry.timeline(), Commits.at(times.get(entry)),
                        entry.end(), true), Comparison.Tail::and));
        var ancestors = theirs.forks(theirs.timeline());
        boolean hidden = !own.agreesWith(theirs, Math.min(own.end(), own.believedDivergence(theirs)))
                || ancestors.containsKey(own.timeline())
                        && !ancestors.headMap(own.timeline()).equals(own.forks(own.timeline()));
        return new Comparison(own.endOf(shared), hidden, List.copyOf(tails.values()),
                among(theirs.entries.subList(shared, theirs.entries.size())), true, primary.order);
    }

    /** A rewind or clone that nobody has asked for has replaced this WAL. */
    void overwritten(String node, Wal old) {
        var lost = new HashSet<>(acknowledged);
        lost.retainAll(new HashSet<>(old.entries));
        world.machines.stream().flatMap(one -> one.disk.wal.stream()).forEach(wal -> wal.entries.forEach(lost::remove));
        World.require(lost.isEmpty(), DESTROYED + " on " + node);
    }

    boolean isKept(Machine machine) {
        return world.view("").value(machine.name, Attribute.NOTE).contains("is kept, because");
    }

    /**
     * Does what the note of a kept copy asks for. After a sound election, that is needed only for commits that the copy
     * has got from elsewhere: nothing on its disk says whether a client was told of those.
     */
    void discardIfKept(Machine machine) {
        if (!isKept(machine) || machine.disk.flags.contains(Data.Flag.CLONE_REQUEST) || !world.view("").hasPrimary()
                || machine.server.isPresent() || machine.disk.wal.isEmpty()) {
            return;
        }
        var own = machine.disk.wal.orElseThrow();
        var surplus = own.entries.stream()
                .skip(own.sharedWith(world.machine(world.view("").record().primary()).disk.wal.orElseThrow()))
                .filter(this::isCommit).toList();
        World.require(surplus.isEmpty() || !machine.disk.written.containsAll(surplus),
                machine.name + " is kept after an ordinary failover");
        world.trace("the administrator discards the kept copy of " + machine.name);
        machine.disk.flags.add(Data.Flag.CLONE_REQUEST);
    }
}
