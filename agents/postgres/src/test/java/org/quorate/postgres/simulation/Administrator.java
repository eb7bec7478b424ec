package org.quorate.postgres.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Server.Phase;

/**
 * An administrator who pauses the service, stops, restarts and promotes servers by hand, and resumes. The cluster owes
 * the commits of the promoted server too, except where docs/postgresql.md says that it cannot keep them.
 */
final class Administrator {
    private final World world;
    private final ModelManager manager;
    /** The rest of the work; each part is repeated until it returns true. */
    private final Deque<BooleanSupplier> work = new ArrayDeque<>();
    /** The node that was promoted by hand, until the cluster has adopted its copy or that is given up. */
    private Optional<Machine> promoted = Optional.empty();
    private boolean wasPrimary;
    /** What that node has acknowledged. */
    private final List<Wal.Entry> commits = new ArrayList<>();
    /** Whether the next primary must have those. */
    private boolean owed;

    Administrator(World world, ModelManager manager) {
        this.world = world;
        this.manager = manager;
    }

    /** Plans a maintenance, unless the last one still has effects. */
    void begin(Machine primary, Machine other) {
        if (promoted.isPresent()) {
            return;
        }
        manager.pause();
        work.add(() -> world.machines.stream().noneMatch(Machine::isBusy));
        var target = world.chance(0.5) ? primary : other;
        boolean primaryFirst = world.chance(0.7);
        if (primaryFirst) {
            stop(primary);
        }
        world.machines.stream().filter(one -> one == target ? one == primary || world.chance(0.7) : world.chance(0.3))
                .forEach(this::restart);
        if (world.chance(0.8)) {
            work.add(() -> promote(target, primary));
            work.add(() -> world.chance(0.02));
        }
        world.machines.stream().filter(one -> world.chance(one == primary && !primaryFirst ? 0.5 : 0.1))
                .forEach(this::stop);
        work.add(() -> {
            // Of two primaries, the cluster keeps its own.
            owed &= wasPrimary || !primary.isIn(Phase.PRIMARY);
            manager.resume();
            return true;
        });
    }

    private void stop(Machine machine) {
        boolean immediate = world.chance(0.2);
        work.add(() -> {
            machine.server = machine.server.filter(server -> !immediate && !server.frozen);
            machine.server.ifPresent(server -> server.phase = Phase.STOPPING);
            return machine.server.isEmpty();
        });
    }

    private void restart(Machine machine) {
        stop(machine);
        work.add(() -> {
            machine.startByHand();
            return true;
        });
    }

    private boolean promote(Machine machine, Machine primary) {
        if (machine.server.filter(server -> !server.frozen).isEmpty() || machine.isIn(Phase.PRIMARY)) {
            return true;
        }
        if (machine.isIn(Phase.STANDBY) && promoted.isEmpty()) {
            world.trace("the administrator promotes " + machine.name);
            machine.disk.flags.remove(Data.Flag.CLONE_REQUEST);
            machine.server.get().promoting = true;
            machine.server.get().promotedByHand = true;
            promoted = Optional.of(machine);
            wasPrimary = machine == primary;
            owed = world.view("").record().nodes().contains(machine.name);
        }
        return false;
    }

    void tick() {
        if (!work.isEmpty() && work.element().getAsBoolean()) {
            work.remove();
        }
        promoted.filter(machine -> !manager.isPaused() && world.chance(0.01) && needsDecision(machine))
                .ifPresent(machine -> {
                    world.trace("the administrator gives up the copy of " + machine.name);
                    world.replace(machine, new Disk());
                    forget();
                });
    }

    /** The cluster must manage alone if the copy has all WAL there is. */
    private boolean needsDecision(Machine machine) {
        String note = world.view("").value(machine.name, Attribute.NOTE);
        if (wasPrimary || world.mayBeRecordsPrimary(machine) || manager.holder.equals(Optional.of(machine))) {
            return false;
        }
        var own = machine.disk.wal.orElseThrow();
        return note.contains("move its content away") && (!owed || commits.isEmpty())
                || note.contains("create quorate.promote") && (world.options.neverPrimary().contains(machine.name)
                        || world.machines.stream().flatMap(one -> one.disk.wal.stream())
                                .anyMatch(wal -> !wal.agreesWith(own, wal.end())));
    }

    void acknowledged(Wal.Entry commit) {
        commits.add(commit);
    }

    /** Only the primary can store that it was promoted by hand. A replica says so as long as its node is up. */
    void lostPower(Machine machine) {
        owed &= wasPrimary || !promoted.equals(Optional.of(machine));
    }

    /** The cluster has promoted a node. Returns the commits that are the cluster's own from now on. */
    List<Wal.Entry> handOver(Machine machine) {
        World.require(!owed || new HashSet<>(machine.disk.wal.orElseThrow().entries).containsAll(commits),
                machine.name + " is promoted, and lacks a commit of the server that was promoted by hand");
        if (!promoted.equals(Optional.of(machine))) {
            return List.of();
        }
        var adopted = List.copyOf(commits);
        forget();
        return adopted;
    }

    boolean hasPromoted() {
        return promoted.isPresent();
    }

    private void forget() {
        promoted = Optional.empty();
        commits.clear();
    }
}
