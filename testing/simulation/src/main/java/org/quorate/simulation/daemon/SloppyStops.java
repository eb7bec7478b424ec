package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.quorate.protocol.cman.NodeId;
import org.quorate.rgmanager.core.stop.ResourceProcess;
import org.quorate.rgmanager.core.stop.ResourceProcess.Signals;
import org.quorate.rgmanager.core.stop.StopStep;
import org.quorate.rgmanager.core.stop.StopWait;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.time.Chance;

/** Scripts whose stop returns before their program has ended, and the shell that drives rgmanager's wait for it. */
public final class SloppyStops {
    private static final ResourceProcess MAIN = new ResourceProcess(1, true, false, Signals.HANDLES_TERM);
    private static final Duration SOON = Duration.ofMillis(10);
    private static final Duration LONGEST_SHUTDOWN = Duration.ofSeconds(15);

    private final World world;
    private final RunningResources resources;
    /** What a stop has left of each resource, by node and resource, until it has ended or is started again. */
    private final SortedMap<String, Remains> remains = new TreeMap<>();
    private Optional<Chance> chance = Optional.empty();
    private int permille;
    private boolean believed;

    /** What goes on after a stop. */
    private enum Kind {
        /** The program needs seconds for its shutdown. */
        SLOW(Optional.of(MAIN)),
        /** The main process ends, and a worker serves on until it gets a signal. */
        WORKER(Optional.of(new ResourceProcess(2, true, false, Signals.HANDLES_OTHERS))),
        /** The same, and only SIGKILL ends it. */
        DEAF_WORKER(Optional.of(new ResourceProcess(2, true, false, Signals.IGNORES_TERM))),
        /** The program needs seconds, where the cluster cannot see its processes. */
        ELSEWHERE(Optional.empty());

        private final Optional<ResourceProcess> visible;

        Kind(Optional<ResourceProcess> visible) {
            this.visible = visible;
        }
    }

    /** The resource runs for as long as this process lives. */
    private record Remains(Kind kind, SimulatedProcess process, Runnable end) {
        List<ResourceProcess> visible() {
            return kind.visible.filter(_ -> process.isAlive()).stream().toList();
        }
    }

    SloppyStops(World world, RunningResources resources) {
        this.world = world;
        this.resources = resources;
    }

    /** From now on, so many of a thousand stops of a script return early. */
    public void draw(int cases, Chance by) {
        permille = cases;
        chance = Optional.of(by);
    }

    /** From now on, the shell takes a script's word for it, as 0.6.0 does. */
    public void believeScripts() {
        believed = true;
    }

    /** A start takes over whatever a stop has left. */
    void started(NodeId node, String resource) {
        Optional.ofNullable(remains.remove(node + " " + resource)).ifPresent(left -> left.process().end());
    }

    /** Takes over the end of a successful stop if that leaves something, and returns whether it does. */
    boolean leave(SimulatedProcess manager, String service, RunAgent stop, IntConsumer exit) {
        var node = manager.machine().id();
        String resource = stop.type() + ":" + stop.name();
        if (!stop.type().equals("script") || !(stop.tracking() instanceof Tracking.Ending ending)
                || !resources.isRunning(node, service, resource)) {
            return false;
        }
        var earlier = Optional.ofNullable(remains.get(node + " " + resource)).filter(one -> one.process().isAlive());
        if (earlier.isEmpty() && chance.filter(by -> by.permille(permille)).isEmpty()) {
            return false;
        }
        var left = earlier.orElseGet(() -> drawRemains(manager, service, resource));
        if (believed) {
            exit.accept(0);
            return true;
        }
        var before = earlier.isPresent() || left.kind() == Kind.ELSEWHERE ? left.visible() : List.of(MAIN);
        var wait = new StopWait(new StopWait.Terms(ending.limit(), before, false, ending.check().isPresent()),
                world.time().now());
        manager.at(world.time().now(), () -> drive(manager, wait, left, exit));
        return true;
    }

    private Remains drawRemains(SimulatedProcess manager, String service, String resource) {
        var by = chance.orElseThrow();
        var node = manager.machine().id();
        var process = manager.machine().start("program");
        var left = new Remains(by.oneOf(List.of(Kind.values())), process, () -> {
            process.end();
            resources.stopped(node, service, resource);
        });
        world.trace().say(manager.machine().toString(), "the stop of " + resource + " returns early: " + left.kind());
        if (left.kind() == Kind.SLOW || left.kind() == Kind.ELSEWHERE) {
            process.at(world.time().now().plus(by.between(SOON, LONGEST_SHUTDOWN)), left.end());
        }
        remains.put(node + " " + resource, left);
        return left;
    }

    private void drive(SimulatedProcess manager, StopWait wait, Remains left, IntConsumer exit) {
        var now = world.time().now();
        var step = wait.next(left.visible(), now);
        if (step instanceof StopStep.Check) {
            step = wait.checked(left.process().isAlive(), now);
        }
        Runnable again = () -> drive(manager, wait, left, exit);
        switch (step) {
            case StopStep.Pause(var length) -> manager.at(now.plus(length), again);
            case StopStep.Terminate _ -> {
                if (left.kind() == Kind.WORKER) {
                    left.process().at(now.plus(SOON), left.end());
                }
                manager.at(now, again);
            }
            case StopStep.Kill _ -> {
                left.process().at(now.plus(SOON), left.end());
                manager.at(now, again);
            }
            case StopStep.Ended _ -> exit.accept(0);
            case StopStep.Unkillable _, StopStep.StillActive _, StopStep.Check _ -> exit.accept(ServiceAgents.FAILED);
        }
    }
}
