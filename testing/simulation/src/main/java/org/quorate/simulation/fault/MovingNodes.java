package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;

/**
 * A lasting split in which nodes change sides, mostly while they reboot. Quorum moves with them, so each side acts in
 * turn and knows nothing of what the other has done.
 */
public final class MovingNodes {
    private static final Duration EVERY = Duration.ofSeconds(9);

    /** The nodes on one side; all others are on the other. */
    private final SortedSet<NodeId> side = new TreeSet<>();
    /** The actions that mend the present cuts. */
    private final List<Runnable> repairs = new ArrayList<>();

    private MovingNodes() {}

    /** The fault, for one run. */
    public static Fault fault() {
        return new Fault("moving nodes", EVERY, new MovingNodes()::move);
    }

    private void move(FaultContext scene) {
        var node = scene.node();
        if (!side.remove(node.machine().id())) {
            side.add(node.machine().id());
        }
        boolean reboots = scene.chance().permille(700);
        scene.say(node.machine() + (reboots ? " reboots and" : "") + " changes sides; one side is now " + side);
        if (reboots) {
            node.reboot();
        }
        mend();
        var links = scene.site().links();
        var all = scene.site().nodes().stream().map(one -> one.machine().id()).toList();
        all.forEach(from -> all.stream().filter(to -> side.contains(from) != side.contains(to)).forEach(to -> {
            links.cut(from, to);
            repairs.add(() -> links.mend(from, to));
        }));
        scene.undoAfter(scene.site().world().time().now().until(scene.end()), this::mend);
    }

    private void mend() {
        repairs.forEach(Runnable::run);
        repairs.clear();
    }
}
