package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceMethod;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;

/**
 * The nodes' keys on the shared disks, and {@code fence_scsi}, which removes one and leaves its machine running. The
 * ports of a SAN switch are the same, except that the switch obeys any node.
 */
public final class Reservations {
    private static final Duration QUICKEST = Duration.ofMillis(20);
    private static final Duration SLOWEST = Duration.ofMillis(200);

    private final World world;
    /** The nodes whose key is removed. */
    private final SortedSet<NodeId> removed = new TreeSet<>();
    /** The nodes whose agents do not reach the disks. */
    private final SortedSet<NodeId> unreachableFrom = new TreeSet<>();
    private Optional<BrokenRule> broken = Optional.empty();

    /** A rule that a test breaks, to show that the invariants notice. */
    public enum BrokenRule {
        /** The agent's success settles its victim at once, as if it had cut the power. */
        SUCCESS_RELEASES,
        /** A node keeps its lease without its key. */
        LEASE_IGNORES_KEY
    }

    Reservations(World world) {
        this.world = world;
    }

    static boolean areUsedBy(FenceMethod method) {
        return isSwitch(method) || method.devices().stream().anyMatch(device -> device.agent().equals("fence_scsi"));
    }

    private static boolean isSwitch(FenceMethod method) {
        return method.devices().stream().anyMatch(device -> device.agent().equals("fence_brocade"));
    }

    public void breakRule(BrokenRule rule) {
        broken = Optional.of(rule);
    }

    boolean breaks(BrokenRule rule) {
        return broken.equals(Optional.of(rule));
    }

    public boolean hasKey(NodeId node) {
        return !removed.contains(node);
    }

    /** From now on, this node's agents fail. Returns the action that ends this. */
    public Runnable disconnect(NodeId node) {
        unreachableFrom.add(node);
        return () -> unreachableFrom.remove(node);
    }

    /** A node unfences itself. */
    void register(NodeId node) {
        removed.remove(node);
    }

    /** Runs the agent. The disks obey only a node that has its own key. */
    SimulatedProcess remove(SimulatedProcess by, FenceMethod method, NodeId victim,
            Consumer<FenceDevices.Result> result) {
        var self = by.machine().id();
        var agent = by.machine().start("fence-agent");
        later(agent, () -> {
            if (!unreachableFrom.contains(self) && (isSwitch(method) || hasKey(self)) && removed.add(victim)) {
                world.trace().say("disks", "the key of " + world.machine(victim) + " is removed by " + by.machine());
            }
            later(agent, () -> {
                boolean gone = !unreachableFrom.contains(self) && !hasKey(victim);
                agent.end();
                by.at(world.time().now(), () -> result.accept(
                        new FenceDevices.Result(gone, false, gone ? "agent succeeded" : "agent failed")));
            });
        });
        return agent;
    }

    /** Asks for a node's key; the answer is old when it arrives. {@code failed} runs if the disks do not answer. */
    void ask(SimulatedProcess by, NodeId node, Consumer<Boolean> answer, Runnable failed) {
        boolean present = hasKey(node) || breaks(BrokenRule.LEASE_IGNORES_KEY);
        later(by, unreachableFrom.contains(by.machine().id()) ? failed : () -> answer.accept(present));
    }

    private void later(SimulatedProcess process, Runnable then) {
        process.at(world.time().now().plus(world.chance().between(QUICKEST, SLOWEST)), then);
    }
}
