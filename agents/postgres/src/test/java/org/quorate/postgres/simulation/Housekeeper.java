package org.quorate.postgres.simulation;

import java.util.List;
import java.util.Optional;

/** A DBA who removes replicas, leaves nodes switched off, forgets slots and fills disks. */
final class Housekeeper {
    /** Long enough for a stop, and for many checks of each instance. */
    private static final int TICKS_TO_DROP = 1200;

    private final World world;
    /** The node that the service's domain excludes. */
    private Optional<Machine> removed = Optional.empty();
    /** The node that stays off. */
    private Optional<Machine> down = Optional.empty();

    Housekeeper(World world) {
        this.world = world;
    }

    boolean allows(Machine machine) {
        return !removed.equals(Optional.of(machine));
    }

    List<String> allowed() {
        return world.machines.stream().filter(this::allows).map(machine -> machine.name).toList();
    }

    boolean keepsOff(Machine machine) {
        return down.equals(Optional.of(machine));
    }

    /** Among the other faults, which may keep the cluster from acting before a disk is full. */
    void strike(Machine machine) {
        if (world.chance(0.5)) {
            removed = removed.isEmpty() ? Optional.of(machine) : Optional.empty();
            world.trace("FAULT: the domain is now " + allowed());
        } else {
            machine.otherBytes = (long) (machine.capacityBytes * world.random.nextDouble());
            world.trace("FAULT: other files take " + machine.otherBytes + " bytes on " + machine.name);
        }
    }

    void undoAll() {
        removed = Optional.empty();
        down = Optional.empty();
        world.machines.forEach(machine -> machine.otherBytes = 0);
    }

    /** In a calm cluster, takes a replica away until the primary has written more than any disk has room for. */
    void neglect(Machine primary, Runnable tick) {
        var others = world.machines.stream().filter(machine -> machine != primary).toList();
        var victim = others.get(world.random.nextInt(others.size()));
        if (world.chance(0.4)) {
            removed = Optional.of(victim);
        } else {
            down = Optional.of(victim);
            world.cutPower(victim);
        }
        if (world.chance(0.3)) {
            primary.disk.room.create("forgotten");
        }
        world.trace("the DBA takes " + victim.name + " away, and the domain is " + allowed());
        var rest = world.machines.stream().filter(machine -> machine != victim).toList();
        rest.stream().filter(_ -> world.chance(0.7))
                .forEach(machine -> machine.otherBytes = machine.freeBytes() * 3 / 5);
        var wal = primary.disk.wal.orElseThrow();
        long goal = wal.end() + rest.stream().mapToLong(Machine::freeBytes).min().orElseThrow() * 5 / 4;
        for (int ticks = 0; wal.end() < goal; ticks++) {
            tick.run();
            World.require(primary.server.isPresent(), "the primary has stopped without a fault");
            for (var machine : rest) {
                World.require(machine.freeBytes() > 0, "the disk of " + machine.name + " is full");
                World.require(allows(victim) || ticks < TICKS_TO_DROP
                        || !machine.disk.room.slots.containsKey("quorate_" + victim.name),
                        machine.name + " keeps a slot for a node that may not run an instance");
            }
        }
    }
}
