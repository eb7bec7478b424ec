package org.quorate.rgmanager.watch;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Timed;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The agents' calls of one configuration as margins know them, and their time limits. It reads only what never changes
 * in a configuration, so any thread may ask.
 */
public record CallLimits(ServiceConfiguration configuration) {
    private static final String SETTING = "timeout";

    /** The limit of a call; {@link Limit#GONE} if the service has no such resource, or its agent no such action. */
    public Limit of(Timed call) {
        var service = new ServiceName(call.subject());
        // All instances of a service have the same definition.
        var units = Stream.concat(Stream.of(service), configuration.nodes().keySet().stream().limit(1)
                .map(node -> ReplicatedServices.instance(service, node)));
        return units.flatMap(unit -> configuration.root(unit).stream()).flatMap(TreeNode::subtree)
                .filter(use -> use.resource().fullName().equals(call.part()))
                .flatMap(use -> limit(use, call).stream())
                .findFirst().map(limit -> new Limit(limit.toMillis(), SETTING)).orElse(Limit.GONE);
    }

    private static Optional<Duration> limit(TreeNode use, Timed call) {
        return call.action().equals(HealthCheck.OPERATION) ? use.health().map(HealthCheck::timeout)
                : use.resource().action(use.resource().rule().api().operation(call.action()), call.depth())
                        .map(action -> action.limit(use.enforceTimeouts()));
    }

    /**
     * The time of a call that has just passed. A probe has none, since its limit is another. Neither has a call that
     * seems to have outlasted its limit, which shows only that rgmanager has stood still.
     */
    public Optional<Margin> timeOf(ServiceName unit, RunAgent call, Duration took) {
        if (call.isProbe() || call.timeout().isPositive() && took.compareTo(call.timeout()) >= 0) {
            return Optional.empty();
        }
        String service = configuration.replicated().serviceOf(unit).text();
        String resource = call.type() + ":" + call.name();
        // The root of an instance is named after its node.
        var timed = new Timed(Timed.Kind.AGENT, service, resource.equals(unit.text()) ? service : resource,
                call.operation(), call.depth());
        return Optional.of(Margin.ofOne(timed, new Limit(call.timeout().toMillis(), SETTING), took.toMillis(), 0,
                System.currentTimeMillis()));
    }
}
