package org.quorate.postgres.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;

/**
 * An administrator who takes snapshots of running and stopped copies, puts them back, and then does what the notes ask
 * for. One copy with all commits is always left alone, so the cluster owes every one of them.
 */
final class SnapshotDba {
    /** The manual promises to notice a snapshot that is some seconds old. Checks are rarer here than in rgmanager. */
    private static final int AGING_TICKS = 600;
    private static final int FAULT_TICKS = 300;
    private static final int PATIENCE_TICKS = 1500;

    private final World world;
    private final ModelManager manager;
    private final Map<Machine, Disk> snapshots = new HashMap<>();
    /** The copies that have been changed; empty before and after that work. */
    private List<Machine> changed = List.of();
    /** The node to promote by order, if the changes leave the cluster no proof of any. */
    private Optional<Machine> choice = Optional.empty();
    private int ticksWithoutPrimary;

    private enum Mishap { SNAPSHOT, SNAPSHOT_WITHOUT_WATERMARK, OTHER_NODES_DIRECTORY, MISSING_PART }

    SnapshotDba(World world, ModelManager manager) {
        this.world = world;
        this.manager = manager;
    }

    void tick() {
        if (changed.isEmpty()) {
            return;
        }
        ticksWithoutPrimary = world.view("").hasPrimary() ? 0 : ticksWithoutPrimary + 1;
        if (ticksWithoutPrimary > PATIENCE_TICKS) {
            choice.ifPresent(machine -> machine.disk.flags.add(Data.Flag.PROMOTE_REQUEST));
            choice = Optional.empty();
        }
        for (var machine : changed.stream().filter(_ -> world.chance(0.005)).toList()) {
            String note = world.view("").value(machine.name, Attribute.NOTE);
            if (note.contains("mount it")) {
                machine.disk.lacksPart = false;
            } else if (world.view("").hasPrimary() && note.matches(".*(replaces this copy|move its content away).*")) {
                machine.disk.flags.add(Data.Flag.CLONE_REQUEST);
            }
        }
    }

    /** At any moment, also within a promotion. */
    void take(Machine machine) {
        if (machine.disk.wal.isPresent() && machine.disk.staged.isEmpty()) {
            snapshots.put(machine, machine.disk.snapshot());
        }
    }

    /** Changes some copies of a cluster that is well. Once it is well again, tries a switchover and a power cut. */
    void work() {
        var mishap = world.chance(0.5) ? Mishap.SNAPSHOT : Mishap.values()[world.random.nextInt(4)];
        world.machines.stream().filter(one -> !snapshots.containsKey(one) || world.chance(0.3)).forEach(this::take);
        if (mishap == Mishap.SNAPSHOT_WITHOUT_WATERMARK || world.chance(0.4)) {
            takeColdCopy();
        }
        world.pass(AGING_TICKS, false);
        world.calm();
        change(mishap);
        // Without a watermark, only members that run can show an old copy.
        world.pass(FAULT_TICKS, mishap != Mishap.SNAPSHOT_WITHOUT_WATERMARK && world.chance(0.5));
        world.calm();
        changed = List.of();
        manager.switchOver(anyOf(world.machines));
        world.calm();
        world.cutPower(manager.holder.orElseThrow());
        world.pass(FAULT_TICKS, false);
        world.calm();
    }

    private void takeColdCopy() {
        var primary = manager.holder.orElseThrow();
        manager.demote();
        while (primary.disk.state != Control.State.SHUT_DOWN && manager.holder.isPresent()) {
            world.pass(1, false);
        }
        take(primary);
        world.calm();
    }

    private void change(Mishap mishap) {
        var primary = manager.holder.orElseThrow();
        var record = world.view("").record();
        var spared = anyOf(world.machines.stream().filter(one -> record.nodes().contains(one.name)
                && world.hasAllCommits(one) && (one != primary || mishap != Mishap.SNAPSHOT_WITHOUT_WATERMARK))
                .toList());
        var others = new ArrayList<>(world.machines.stream().filter(one -> one != spared).toList());
        Collections.shuffle(others, world.random);
        changed = mishap == Mishap.SNAPSHOT_WITHOUT_WATERMARK ? List.of(primary)
                : List.copyOf(others.subList(0, world.chance(0.6) ? 1 : others.size()));
        world.trace("the DBA causes " + mishap + " on " + changed.stream().map(one -> one.name).toList());
        if (mishap == Mishap.SNAPSHOT_WITHOUT_WATERMARK || world.chance(0.5)) {
            world.machines.forEach(manager::gone);
        }
        if (!changed.contains(primary) && world.chance(0.7)) {
            world.cutPower(primary);
        }
        for (var machine : changed) {
            var disk = switch (mishap) {
                case SNAPSHOT, SNAPSHOT_WITHOUT_WATERMARK -> snapshots.get(machine).snapshot();
                case OTHER_NODES_DIRECTORY -> snapshots.get(spared).snapshot();
                case MISSING_PART -> machine.disk;
            };
            disk.lacksPart = mishap == Mishap.MISSING_PART;
            world.replace(machine, disk);
        }
        if (mishap == Mishap.SNAPSHOT_WITHOUT_WATERMARK) {
            world.put(new ClusterView.Value(primary.name, Attribute.WATERMARK, ""));
        }
        choice = Optional.of(spared).filter(_ -> mishap != Mishap.MISSING_PART && changed.contains(primary)
                && changed.size() > 1);
    }

    private Machine anyOf(List<Machine> machines) {
        return machines.get(world.random.nextInt(machines.size()));
    }
}
