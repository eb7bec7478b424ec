package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.world.Machine;

/** Faults that end by themselves, and may hit most or all nodes at once. None of them needs an administrator. */
public final class PassingFaults {
    private static final List<String> DAEMONS = List.of("cmand", "dlmd", "fenced", "rgmanager", "qdiskd");
    private static final List<Consumer<FaultContext>> KINDS = List.of(PassingFaults::outage, PassingFaults::outage,
            PassingFaults::kill, PassingFaults::hang, PassingFaults::powerCut);
    private static final int MOST = 3;
    private static final Duration LATEST = Duration.ofSeconds(40);
    private static final Duration LONGEST = Duration.ofSeconds(40);

    private PassingFaults() {}

    /** Starts a few, which may overlap. */
    public static void begin(FaultContext scene) {
        for (int left = scene.chance().between(1, MOST); left > 0; left--) {
            var kind = scene.chance().oneOf(KINDS);
            scene.site().world().time().after(scene.chance().between(Duration.ZERO, LATEST), () -> kind.accept(scene));
        }
    }

    private static Duration longerThanToken(FaultContext scene) {
        return scene.chance().between(scene.site().config().totem().token(), LONGEST);
    }

    /** One node, about half of them, or all. */
    static List<SimulatedNode> someNodes(FaultContext scene) {
        var first = scene.node();
        int share = scene.chance().oneOf(List.of(0, 500, 1000));
        return scene.site().nodes().stream().filter(node -> node == first || scene.chance().permille(share)).toList();
    }

    /** The nodes fall into partitions, whose links return at once or one by one. The fence devices may go with them. */
    private static void outage(FaultContext scene) {
        var machines = scene.site().nodes().stream().map(SimulatedNode::machine).toList();
        int partitions = scene.chance().oneOf(List.of(2, 3, Integer.MAX_VALUE - 1));
        var partition = new ArrayList<Integer>();
        machines.forEach(_ -> partition.add(scene.chance().between(1, partitions)));
        var lasting = longerThanToken(scene);
        var spread = scene.chance().oneOf(List.of(Duration.ZERO, Duration.ofSeconds(3), Duration.ofSeconds(15)));
        var back = machines.stream().map(_ -> lasting.plus(scene.chance().between(Duration.ZERO, spread))).toList();
        scene.say("the nodes fall into the partitions " + partition + " for " + back);
        for (int a = 0; a < machines.size(); a++) {
            for (int b = 0; b < machines.size(); b++) {
                if (!partition.get(a).equals(partition.get(b))) {
                    cut(scene, machines.get(a), machines.get(b),
                            back.get(a).compareTo(back.get(b)) > 0 ? back.get(a) : back.get(b));
                }
            }
        }
        if (scene.chance().permille(500)) {
            scene.say("no fence device answers meanwhile");
            scene.undoAfter(lasting, scene.site().fences().disconnect());
        }
    }

    private static void cut(FaultContext scene, Machine from, Machine to, Duration lasting) {
        scene.site().links().cut(from.id(), to.id());
        scene.undoAfter(lasting, () -> scene.site().links().mend(from.id(), to.id()));
    }

    private static void kill(FaultContext scene) {
        var daemon = scene.chance().oneOf(DAEMONS);
        // A dlmd without a lockspace is not restarted (see "When a daemon fails" in daemon-shell.md).
        someNodes(scene).stream().filter(node -> !daemon.equals("dlmd") || node.holdsState()).forEach(node ->
                node.machine().process(daemon).ifPresent(process -> {
                    scene.say(daemon + " of " + node.machine() + " is killed");
                    process.end();
                }));
    }

    private static void hang(FaultContext scene) {
        var daemon = scene.chance().oneOf(DAEMONS);
        for (var node : someNodes(scene)) {
            var lasting = longerThanToken(scene);
            node.machine().process(daemon).ifPresent(process -> {
                scene.say(daemon + " of " + node.machine() + " is stopped for " + lasting.toMillis() + " ms");
                process.pause();
                scene.undoAfter(lasting, process::resume);
            });
        }
    }

    private static void powerCut(FaultContext scene) {
        for (var node : someNodes(scene)) {
            var lasting = longerThanToken(scene);
            scene.say(node.machine() + " loses power for " + lasting.toMillis() + " ms");
            node.machine().powerOff();
            scene.undoAfter(lasting, node.machine()::powerOn);
        }
    }
}
