package org.quorate.postgres.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.postgres.core.Options;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.time.Moment;

/** A simulated cluster with one database: its shared values, its faults and its invariants. */
final class World {
    private static final Duration TICK = Duration.ofMillis(50);
    private static final int STORM_TICKS = 3000;
    private static final int CALM_TICKS = 40_000;
    private static final int TRACE_LINES = Integer.getInteger("quorate.trace", 150);

    final Random random;
    final Options options;
    final List<Machine> machines = new ArrayList<>();
    Moment now = Moment.START;
    /** How often a crashed primary has come back where it was. */
    int recoveries;
    /** Whether the election was misled, so that a primary may lack commits. They must still stay on some disk. */
    boolean misled;
    /** Whether the supervisors verify their WAL. */
    boolean scansWal = true;
    final CommitLog commits = new CommitLog(this);

    final ModelManager manager = new ModelManager(this);
    final Administrator administrator = new Administrator(this, manager);
    private final SnapshotDba dba = new SnapshotDba(this, manager);
    final Housekeeper housekeeper = new Housekeeper(this);
    private final Deque<String> trace = new ArrayDeque<>();
    private final List<Wal.Entry> acknowledged = commits.acknowledged;
    /** The members whose data an administrator has replaced behind the record's back. */
    private final Set<String> replaced = new HashSet<>();
    private ClusterView shared;
    /** The record that a cold start finds. A write that has failed may be visible without being this one. */
    private PrimaryRecord durable = PrimaryRecord.NONE;
    private Optional<Disk> backup = Optional.empty();
    private boolean stormy;
    private long ids;
    private int promotions;

    /** How much a run has exercised. */
    record Totals(int commits, int promotions, int recoveries) {}

    World(long seed) {
        this(seed, 2, 4);
    }

    World(long seed, int fewestNodes, int mostNodes) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        var names = List.of("a", "b", "c", "d").subList(0, random.nextInt(fewestNodes, mostNodes + 1));
        var modes = List.of(Options.Synchronous.ON, Options.Synchronous.ON, Options.Synchronous.STRICT);
        Supplier<List<String>> last = () -> names.size() > 2 && chance(0.15) ? List.of(names.getLast()) : List.of();
        options = new Options("data", "log", modes.get(random.nextInt(modes.size())), Duration.ofSeconds(30),
                last.get(), last.get(), 1000, Duration.ofSeconds(12));
        shared = new ClusterView("", true, names, names, PrimaryRecord.NONE, List.of());
        names.forEach(name -> machines.add(new Machine(this, name)));
        var first = new Wal();
        first.append(nextId(), 1);
        machines.getFirst().disk.wal = Optional.of(first);
    }

    /** Faults for a while, and then none. */
    Totals run() {
        return traced(() -> {
            stormy = true;
            double faults = 0.002 + random.nextDouble() * 0.03;
            for (int tick = 0; tick < STORM_TICKS; tick++) {
                machines.stream().filter(_ -> chance(0.001)).forEach(dba::take);
                if (strikes(faults)) {
                    strike(machines.get(random.nextInt(machines.size())));
                } else if (strikes(0.003) && manager.isSettled() && replaced.isEmpty()) {
                    manager.holder.filter(this::isWritable).ifPresent(primary ->
                            administrator.begin(primary, machines.get(random.nextInt(machines.size()))));
                }
                tick();
            }
            calm();
            if (chance(0.4)) {
                housekeeper.neglect(manager.holder.orElseThrow(), this::tick);
                calm();
            }
            dba.work();
            new FailingDisk(this).strike();
            return new Totals(acknowledged.size(), promotions, recoveries);
        });
    }

    /** Fails with the end of the trace. */
    <T> T traced(Supplier<T> work) {
        try {
            return work.get();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(String.join("\n", trace) + "\n" + options + "\n" + shared.record().text() + "\n"
                    + failure, failure);
        }
    }

    /** Lets time pass, with or without faults. They leave the data directories alone. */
    void pass(int ticks, boolean faults) {
        stormy = faults;
        for (int tick = 0; tick < ticks; tick++) {
            if (strikes(0.01)) {
                var machine = machines.get(random.nextInt(machines.size()));
                List.<Runnable>of(() -> cutPower(machine), machine::killSupervisor, machine::abortCall,
                        () -> manager.switchOver(machine)).get(random.nextInt(4)).run();
            }
            tick();
        }
    }

    /** Ends the faults, and waits until the cluster is well. Its members must then be fit to take over. */
    void calm() {
        stormy = false;
        housekeeper.undoAll();
        for (var machine : machines) {
            machine.on = true;
            machine.cutOff = false;
            machine.lockedOut = false;
            machine.server.ifPresent(server -> server.paused = false);
        }
        int before = acknowledged.size();
        var wanted = machines.stream().filter(one -> !options.neverSynchronous().contains(one.name)).count();
        for (int tick = 0; !manager.isSettled() || durable.nodes().size() < wanted || acknowledged.size() < before + 20
                || machines.stream().anyMatch(one -> one != manager.holder.orElseThrow()
                        && view("").value(one.name, Attribute.LAG).isEmpty()); tick++) {
            require(tick < CALM_TICKS, "the cluster does not come back by itself");
            tick();
        }
        var primary = manager.holder.orElseThrow().disk.wal.orElseThrow();
        require(durable.members().stream().map(node -> machine(node).disk.wal.orElseThrow())
                .allMatch(wal -> wal.agreesWith(primary, wal.end())), "all is well, but a member has another history");
    }

    private void tick() {
        now = now.plus(TICK);
        administrator.tick();
        dba.tick();
        machines.stream().filter(_ -> !misled && chance(0.01)).forEach(commits::discardIfKept);
        manager.tick();
        for (var machine : machines) {
            if (machine.on) {
                machine.tick();
            } else {
                machine.on = !housekeeper.keepsOff(machine) && !machine.keptOff && chance(0.005);
            }
        }
    }

    private void strike(Machine machine) {
        if (chance(0.15)) {
            trace("FAULT: a backend of the primary crashes");
            manager.holder.ifPresent(Machine::crashBackend);
            return;
        }
        if (chance(0.05)) {
            housekeeper.strike(machine);
            return;
        }
        int fault = random.nextInt(17);
        trace("FAULT " + fault + " on " + machine.name);
        switch (fault) {
            case 0 -> cutPower(machine);
            case 1 -> manager.holder.ifPresent(this::cutPower);
            case 2 -> machines.forEach(this::cutPower);
            case 3 -> machine.crashServer();
            case 4 -> machine.killSupervisor();
            case 5 -> machine.abortCall();
            case 6 -> machine.cutOff = !machine.cutOff;
            case 7 -> machine.lockedOut = !machine.lockedOut && chance(0.5);
            case 8 -> machine.server.ifPresent(server -> server.frozen = true);
            case 9 -> machine.server.ifPresent(server -> server.paused = true);
            case 10 -> manager.demote();
            case 11 -> manager.stop(machine);
            case 12 -> manager.holder.filter(this::isWritable).ifPresent(primary -> {
                backup = Optional.of(primary.disk.backup());
                primary.disk.wal.ifPresent(wal -> wal.oldest = wal.endOf(Math.max(0, wal.entries.size() - 30)));
            });
            case 13 -> machine.server.ifPresent(server -> server.stalledSince = Optional.of(now));
            case 14, 15 -> manager.switchOver(machine);
            default -> replaceData(machine);
        }
    }

    void cutPower(Machine machine) {
        machine.on = false;
        administrator.lostPower(machine);
        manager.gone(machine);
        if (machines.stream().noneMatch(one -> one.on)) {
            shared = shared.with(durable);
        }
    }

    /** An administrator asks for a clone, empties a replica, or restores an old backup there. */
    private void replaceData(Machine machine) {
        if (administrator.hasPromoted()) {
            return;
        }
        if (chance(0.3)) {
            machine.disk.flags.add(Data.Flag.CLONE_REQUEST);
        } else if (manager.isSettled() && manager.holder.filter(one -> one != machine && isWritable(one)).isPresent()) {
            replace(machine, backup.filter(_ -> chance(0.7)).map(Disk::backup).orElseGet(Disk::new));
        }
    }

    void replace(Machine machine, Disk disk) {
        manager.gone(machine);
        replaced.add(machine.name);
        machine.disk = disk;
    }

    boolean mayBeRecordsPrimary(Machine machine) {
        return durable.primary().equals(machine.name) || shared.record().primary().equals(machine.name);
    }

    private boolean isWritable(Machine machine) {
        return machine.server.filter(server -> server.phase == Server.Phase.PRIMARY).isPresent()
                && view("").hasPrimary();
    }

    static void require(boolean invariant, String otherwise) {
        if (!invariant) {
            throw new AssertionError(otherwise);
        }
    }

    void becameWritable(Machine machine) {
        require(manager.holder.equals(Optional.of(machine)), machine.name + " is writable without the lock");
        acknowledged.addAll(administrator.handOver(machine));
        requireAllCommits(machine);
    }

    void promoted(Machine machine) {
        promotions++;
        requireAllCommits(machine);
    }

    private void requireAllCommits(Machine machine) {
        require(misled || hasAllCommits(machine), machine.name + " is promoted, and lacks an acknowledged commit");
    }

    boolean hasAllCommits(Machine machine) {
        return new HashSet<>(machine.disk.wal.orElseThrow().entries).containsAll(acknowledged);
    }

    void acknowledge(Machine machine, Wal.Entry commit) {
        require(manager.holder.equals(Optional.of(machine)), machine.name + " acknowledges without the lock");
        require(durable.primary().equals(machine.name), machine.name + " acknowledges, and is not in the record");
        acknowledged.add(commit);
        requireTrueRecord();
    }

    /** A node that has the last commit has the earlier ones, since no copy follows another history. */
    private void requireTrueRecord() {
        replaced.retainAll(durable.members());
        require(misled || acknowledged.isEmpty() || durable.members().isEmpty() || !replaced.isEmpty()
                || !durable.equals(shared.record()) || durable.members().stream()
                        .anyMatch(node -> has(node, acknowledged.getLast())), "no member has the last commit");
    }

    private boolean has(String node, Wal.Entry commit) {
        return machine(node).disk.wal.filter(wal -> wal.entries.reversed().contains(commit)).isPresent();
    }

    void failedCheck(Machine machine) {
        trace("the check of " + machine.name + " has failed");
    }

    boolean store(Machine machine, PrimaryRecord record) {
        require(manager.holder.equals(Optional.of(machine)), machine.name + " stores the record without the lock");
        boolean fails = strikes(0.05);
        var read = PrimaryRecord.parse(record.text()).orElseThrow();
        shared = fails && chance(0.5) ? shared : shared.with(read);
        durable = fails ? durable : read;
        requireTrueRecord();
        return !fails;
    }

    /** The stored values, as the disk of a node has them that is switched off now. */
    ClusterView storedValues() {
        return new ClusterView("", true, shared.nodes(), shared.online(), durable,
                shared.values().stream().filter(value -> value.attribute() == Attribute.WATERMARK).toList());
    }

    /** Puts other stored values in force, behind the back of the instances. */
    void impose(ClusterView values) {
        shared = values;
        durable = values.record();
    }

    ClusterView view(String self) {
        return new ClusterView(self, true, shared.nodes(),
                machines.stream().filter(one -> one.on).map(one -> one.name).toList(), shared.record(),
                shared.values());
    }

    void put(ClusterView.Value value) {
        var state = NodeState.parse(value.attribute() == Attribute.STATE ? value.text() : "");
        if (state.kind() == NodeState.Kind.POSITION && !misled) {
            require(acknowledged.stream().filter(commit -> commit.end() <= state.position())
                    .allMatch(commit -> has(value.node(), commit)), value.node() + " claims commits that it lacks");
        }
        if (machine(value.node()).on) {
            shared = shared.with(value);
        }
        if (value.attribute() == Attribute.WATERMARK) {
            // A confirmed write stores all values.
            durable = shared.record();
        }
    }

    /** As the agent's {@code stop} does, or a reboot. */
    void withdraw(String node) {
        boolean keepsState = machine(node).on && shared.state(node).kind() == NodeState.Kind.MANUAL;
        shared = new ClusterView("", true, shared.nodes(), shared.online(), shared.record(),
                shared.values().stream().filter(value -> !value.node().equals(node)
                        || value.attribute() == Attribute.WATERMARK
                        || keepsState && value.attribute() == Attribute.STATE).toList());
    }

    long score(Machine machine) {
        String score = shared.value(machine.name, Attribute.SCORE);
        return score.isEmpty() ? -1 : Long.parseLong(score);
    }

    Machine machine(String name) {
        return machines.stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
    }

    long nextId() {
        return ++ids;
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Whether a fault strikes now; none does in the calm at the end, or before the cluster has seen work by hand. */
    boolean strikes(double probability) {
        return stormy && !manager.isPaused() && chance(probability);
    }

    void trace(String line) {
        trace.add(now.nanos() / 1_000_000 + " " + line);
        if (trace.size() > TRACE_LINES) {
            trace.remove();
        }
    }
}
