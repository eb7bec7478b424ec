package org.quorate.postgres.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;

/**
 * A disk that damages the WAL of one node as a server crashes or all power fails. Another node has every commit, so the
 * cluster owes all of them, and must come back by itself in whatever order the nodes return.
 */
record FailingDisk(World world) {
    private static final int LONGEST_ABSENCE_TICKS = 600;

    /** For a cluster that is well. */
    void strike() {
        var primary = world.manager.holder.orElseThrow();
        var record = world.view("").record();
        if (world.chance(0.4)) {
            world.trace("FAULT: a backend of the primary crashes, and its WAL is damaged");
            primary.crashBackend();
            var wal = primary.disk.wal.orElseThrow();
            // The members show the loss even of the very last records.
            if (world.chance(0.5)) {
                damage(primary);
            } else if (isOnOneTimeline(wal, 4) && primary.knowsOfCrash()) {
                wal.cutTo(wal.entries.size() - 1 - world.random.nextInt(3));
                primary.disk.reached = Math.min(primary.disk.reached, wal.entries.size());
            }
            world.pass(LONGEST_ABSENCE_TICKS, false);
            // A check that comes late cannot tell the lost records from a snapshot, and the copy is kept.
            if (world.view("").value(primary.name, Attribute.NOTE).contains("is an old copy")) {
                primary.disk.flags.add(Data.Flag.CLONE_REQUEST);
            }
        } else {
            var victim = world.machine(record.nodes().get(world.random.nextInt(record.nodes().size())));
            world.trace("FAULT: all power fails, and the WAL of " + victim.name + " is damaged");
            world.machines.forEach(this::switchOff);
            damage(victim);
            returnInAnyOrder();
        }
        world.calm();
    }

    /** Damages a record that has a commit behind it. */
    void damage(Machine machine) {
        var wal = machine.disk.wal.orElseThrow();
        int back = 2 + world.random.nextInt(12);
        if (isOnOneTimeline(wal, back + 1) && world.commits.isCommit(wal.entries.getLast())) {
            wal.damaged = Optional.of(wal.entries.get(wal.entries.size() - back));
        }
    }

    private static boolean isOnOneTimeline(Wal wal, int records) {
        return wal.entries.size() > records
                && wal.entries.get(wal.entries.size() - records).timeline() == wal.timeline();
    }

    void switchOff(Machine machine) {
        machine.keptOff = true;
        world.cutPower(machine);
    }

    void switchOn(Machine machine) {
        machine.keptOff = false;
        machine.on = true;
    }

    void returnInAnyOrder() {
        List<Machine> absent = new ArrayList<>(world.machines.stream().filter(one -> one.keptOff).toList());
        Collections.shuffle(absent, world.random);
        for (var machine : absent) {
            switchOn(machine);
            world.pass(world.chance(0.3) ? 0 : world.random.nextInt(LONGEST_ABSENCE_TICKS), false);
        }
    }
}
