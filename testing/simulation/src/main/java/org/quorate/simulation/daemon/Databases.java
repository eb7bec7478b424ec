package org.quorate.simulation.daemon;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.cman.NodeId;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;

/**
 * The replicated databases, resources of type {@code db}. A promotion starts the resource {@code role:NAME} for the
 * service, so the invariants about two owners also say that there are never two primaries.
 */
public final class Databases {
    private static final String RULED_OUT = "-INFINITY";
    /** The stored value in which the primary counts its commits. */
    private static final String COMMITS = "commits";

    private final World world;
    private final RunningResources resources;
    /** The nodes that the agents take for stale. */
    private final SortedSet<NodeId> stale = new TreeSet<>();
    /** The nodes whose last score was refusing or deleted, and was confirmed to the agent as written. */
    private final SortedSet<NodeId> ruledOut = new TreeSet<>();
    /** The count of the last commit that any primary has begun. */
    private long commits;

    Databases(World world, RunningResources resources) {
        this.world = world;
        this.resources = resources;
    }

    /** From its next check on, a node's agent rules it out, or no longer does. */
    public void setStale(NodeId node, boolean isStale) {
        stale.remove(node);
        if (isStale) {
            stale.add(node);
        }
    }

    /** A call begins. */
    void begin(NodeId node, String service, RunAgent call) {
        if (call.operation().equals("promote")) {
            if (ruledOut.contains(node)) {
                throw new AssertionError("node " + node + " is promoted although its agent has ruled it out");
            }
            resources.started(node, service, role(call));
        }
    }

    /** The exit code of a call that has come to its end, given the one of a plain resource. */
    int end(NodeId node, String service, RunAgent call, int code) {
        String whole = whole(service);
        String instance = ServiceSettings.instanceName(whole, node.number());
        String server = "db:" + call.name();
        if (code != 0) {
            return code;
        }
        switch (call.operation()) {
            case "status" -> {
                return resources.isRunning(node, whole, role(call)) ? AgentExit.PROMOTED : 0;
            }
            case "promote", "demote" -> {
                if (!resources.isRunning(node, instance, server)) {
                    return AgentExit.NOT_RUNNING;
                }
            }
            case "stop" -> resources.stopped(node, instance, server);
            default -> { }
        }
        if (call.operation().equals("demote") || call.operation().equals("stop")) {
            resources.stopped(node, whole, role(call));
        }
        return 0;
    }

    /** Has the agent read and write the attributes as this call does, and then goes on. */
    void useAttributes(Rgmanager manager, String service, RunAgent call, Runnable then) {
        var node = manager.process().machine().id();
        if (call.operation().equals("promote")) {
            manager.read(attributes -> {
                world.happened(new WorldEvent.CountRead(node, countIn(attributes)));
                commit(manager, then);
            });
            return;
        }
        if (call.operation().equals("status") && resources.isRunning(node, whole(service), role(call))) {
            commit(manager, () -> { });
        }
        score(manager, call, then);
    }

    static long countIn(List<NodeAttribute> attributes) {
        return attributes.stream().filter(one -> one.name().equals(COMMITS))
                .mapToLong(one -> Long.parseLong(one.value())).findFirst().orElse(0);
    }

    private void commit(Rgmanager manager, Runnable then) {
        long count = ++commits;
        world.happened(new WorldEvent.CountBegun(manager.process().machine().id(), count));
        manager.write(NodeAttribute.of(0, COMMITS, true, Optional.of(Long.toString(count))), written -> {
            if (written) {
                world.happened(new WorldEvent.CountConfirmed(manager.process().machine().id(), count));
            }
            then.run();
        });
    }

    private static String whole(String unit) {
        return unit.replaceFirst("@\\d+.*", "");
    }

    private void score(Rgmanager manager, RunAgent call, Runnable then) {
        var node = manager.process().machine().id();
        boolean stops = call.operation().equals("stop");
        if (!stops && !call.operation().equals("status")) {
            then.run();
            return;
        }
        boolean refuses = stops || stale.contains(node);
        ruledOut.remove(node);
        var score = Optional.of(refuses ? RULED_OUT : Integer.toString(node.number())).filter(_ -> !stops);
        manager.write(NodeAttribute.of(node.number(), "master-" + call.name(), false, score), written -> {
            if (written && refuses) {
                ruledOut.add(node);
            }
            then.run();
        });
    }

    private static String role(RunAgent call) {
        return "role:" + call.name();
    }
}
