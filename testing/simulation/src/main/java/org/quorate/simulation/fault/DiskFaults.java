package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.disk.SimulatedDisk;

/** Faults of the quorum disk, its heuristics and its daemon. */
public final class DiskFaults {
    private DiskFaults() {}

    /** All kinds. */
    public static List<Fault> all() {
        var faults = new ArrayList<>(List.of(failingHeuristics(), daemonFailures()));
        Stream.of(SimulatedDisk.Defect.values()).map(DiskFaults::brokenPaths).forEach(faults::add);
        return faults;
    }

    private static Fault brokenPaths(SimulatedDisk.Defect defect) {
        return new Fault("disk", Duration.ofSeconds(120), context -> {
            var lasting = duration(context);
            for (var node : oneOrAll(context)) {
                context.say("disk of " + node.machine() + ": " + defect + " for " + lasting.toMillis() + " ms");
                context.undoAfter(lasting, context.site().disk().orElseThrow().breakPath(node.machine().id(), defect));
            }
        });
    }

    private static Fault failingHeuristics() {
        return new Fault("heuristic", Duration.ofSeconds(40), context -> {
            var lasting = duration(context);
            int index = context.chance().between(0, 1);
            for (var node : oneOrAll(context)) {
                context.say("heuristic " + index + " fails on " + node.machine() + " for " + lasting.toMillis()
                        + " ms");
                node.failingHeuristics().add(index);
                context.undoAfter(lasting, () -> node.failingHeuristics().remove(index));
            }
        });
    }

    private static Fault daemonFailures() {
        return new Fault("qdiskd", Duration.ofSeconds(40), context ->
                context.node().machine().process("qdiskd").ifPresent(process -> {
                    if (context.chance().permille(500)) {
                        context.say(process + " is killed");
                        process.end();
                    } else {
                        var lasting = duration(context);
                        context.say(process + " is stopped for " + lasting.toMillis() + " ms");
                        process.pause();
                        context.undoAfter(lasting, process::resume);
                    }
                }));
    }

    private static List<SimulatedNode> oneOrAll(FaultContext context) {
        return context.chance().permille(200) ? context.site().nodes() : List.of(context.node());
    }

    private static Duration duration(FaultContext context) {
        return context.chance().between(Duration.ofMillis(500), Duration.ofSeconds(20));
    }
}
