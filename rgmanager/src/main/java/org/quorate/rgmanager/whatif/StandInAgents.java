package org.quorate.rgmanager.whatif;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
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

    /** A resource or a service on a node. */
    private record Located(int node, String name) {}

    StandInAgents(ManagerSnapshot state) {
        var attributes = state.attributes().stream().map(one -> new Located(one.node(), one.name()))
                .collect(Collectors.toSet());
        for (var written : state.records()) {
            var service = written.record().name();
            state.managers().stream().filter(node -> written.note().failedStarts().containsKey(node)
                    || attributes.contains(new Located(node, AttributeNames.fault(service))))
                    .forEach(node -> fail(node, service.text()));
        }
    }

    /** A service does not start on a node. */
    void fail(int node, String service) {
        failing.add(new Located(node, service));
    }

    /** A service has been running on a node from the beginning. */
    void adopt(int node, TreeNode root) {
        root.subtree().forEach(use -> (use.role() == Role.PROMOTION ? promoted : running)
                .add(new Located(node, use.resource().fullName())));
    }

    /** The exit code of a call. */
    int run(int node, ServicesEffect.RunTheAgent call, ServiceConfiguration configuration) {
        var agent = call.agent();
        var resource = new Located(node, agent.type() + ":" + agent.name());
        switch (AgentApi.OCF.operation(agent.operation())) {
            case "status" -> {
                return promoted.contains(resource) ? AgentExit.PROMOTED
                        : running.contains(resource) ? 0 : AgentExit.NOT_RUNNING;
            }
            case "start" -> {
                running.add(resource);
                return failing.contains(new Located(node, call.service().text())) ? 1 : 0;
            }
            case "stop" -> {
                running.remove(resource);
                promoted.remove(resource);
            }
            case "promote" -> promoted.add(resource);
            case "demote" -> promoted.remove(resource);
            case "migrate" -> {
                running.remove(resource);
                configuration.nodes().entrySet().stream().filter(one -> agent.arguments().contains(one.getValue()))
                        .forEach(target -> running.add(new Located(target.getKey(), resource.name())));
            }
            default -> { /* it changes nothing that a check would see */ }
        }
        return 0;
    }
}
