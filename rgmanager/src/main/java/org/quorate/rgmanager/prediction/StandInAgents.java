package org.quorate.rgmanager.prediction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ResourceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Agents that run nothing. Each call succeeds, except a start that is known to fail. */
final class StandInAgents {
    private final Set<Located> running = new HashSet<>();
    private final Set<Located> promoted = new HashSet<>();
    private final Set<Located> failing = new HashSet<>();

    /** The uses of resources that run, by their paths. Each use of a shared resource has calls of its own. */
    private final Set<Located> uses = new HashSet<>();
    /** The uses that a probe has found active, and that no call has started or stopped since, with their services. */
    private final Map<Located, ServiceName> found = new HashMap<>();
    /** The calls since {@link #forgetCalls} that changed something, in their order. */
    private final List<Call> calls = new ArrayList<>();

    /**
     * A call that changed a resource.
     *
     * @param unit the service, or one of its instances
     * @param path the resource's place in the tree
     * @param deed never {@code RESTART}
     */
    record Call(int node, ServiceName unit, String path, ResourceChange.Deed deed) {}

    /** A resource or a service on a node. */
    private record Located(int node, String name) {}

    StandInAgents(ManagerSnapshot state) {
        var attributes = state.attributes().stream().map(one -> new Located(one.node(), one.name()))
                .collect(Collectors.toSet());
        state.sightings().filter(seen -> seen.is(Sighting.Kind.START_FAILED))
                .forEach(seen -> fail(seen.node(), seen.service().text()));
        for (var written : state.records()) {
            var service = written.record().name();
            state.managers().stream().filter(node -> written.note().failedStarts().containsKey(node)
                    || attributes.contains(new Located(node, AttributeNames.fault(service))))
                    .forEach(node -> fail(node, service.text()));
        }
    }

    /** A service, or one of its instances, does not start on a node. */
    void fail(int node, String service) {
        failing.add(new Located(node, service));
    }

    /** A service starts on all nodes again. */
    void mend(ServiceName service) {
        failing.removeIf(one -> one.name().equals(service.text())
                || one.name().equals(ReplicatedServices.instance(service, one.node()).text()));
    }

    /** An administrator tries a service on a node again, and has presumably repaired it. */
    void mend(ServiceName service, int node) {
        failing.remove(new Located(node, service.text()));
    }

    List<Call> calls() {
        return calls;
    }

    void forgetCalls() {
        calls.clear();
    }

    /** A service has been running on a node from the beginning. */
    void adopt(int node, TreeNode root) {
        root.subtree().forEach(use -> uses.add(new Located(node, use.path())));
        root.subtree().forEach(use -> (use.role() == Role.PROMOTION ? promoted : running)
                .add(new Located(node, use.resource().fullName())));
    }

    /** A probe has found its resource active. */
    void found(int node, ServicesEffect.RunTheAgent probe) {
        found.put(new Located(node, probe.agent().node()), Probes.serviceOf(probe.service()));
        running.add(new Located(node, probe.agent().type() + ":" + probe.agent().name()));
    }

    /** Whether something of a service still runs on a node as a probe has found it. */
    boolean runsAsFound(int node, ServiceName service) {
        return found.entrySet().stream().anyMatch(one -> one.getKey().node() == node && one.getValue().equals(service));
    }

    /** The exit code of a call. */
    int run(int node, ServicesEffect.RunTheAgent call, ServiceConfiguration configuration) {
        var agent = call.agent();
        var resource = new Located(node, agent.type() + ":" + agent.name());
        var use = new Located(node, agent.node());
        Consumer<ResourceChange.Deed> note = deed -> {
            found.remove(use);
            if (deed == ResourceChange.Deed.START) {
                uses.add(use);
            }
            if (deed != ResourceChange.Deed.STOP || uses.remove(use)) {
                calls.add(new Call(node, call.service(), agent.node(), deed));
            }
        };
        switch (AgentApi.OCF.operation(agent.operation())) {
            case "status" -> {
                return promoted.contains(resource) ? AgentExit.PROMOTED
                        : running.contains(resource) ? 0 : AgentExit.NOT_RUNNING;
            }
            case "start" -> {
                running.add(resource);
                note.accept(ResourceChange.Deed.START);
                var service = configuration.replicated().serviceOf(call.service());
                return Stream.of(service, call.service())
                        .anyMatch(unit -> failing.contains(new Located(node, unit.text()))) ? 1 : 0;
            }
            case "stop" -> {
                promoted.remove(resource);
                running.remove(resource);
                note.accept(ResourceChange.Deed.STOP);
            }
            case "promote" -> {
                promoted.add(resource);
                note.accept(ResourceChange.Deed.START);
            }
            case "demote" -> {
                promoted.remove(resource);
                note.accept(ResourceChange.Deed.STOP);
            }
            case "reconfig", "reload" -> note.accept(ResourceChange.Deed.RECONFIGURE);
            case "migrate" -> {
                running.remove(resource);
                uses.remove(use);
                configuration.nodes().entrySet().stream().filter(one -> agent.arguments().contains(one.getValue()))
                        .forEach(target -> {
                            running.add(new Located(target.getKey(), resource.name()));
                            uses.add(new Located(target.getKey(), use.name()));
                        });
            }
            default -> { /* it changes nothing that a check would see */ }
        }
        return 0;
    }
}
