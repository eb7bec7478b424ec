package org.quorate.rgmanager.core.report;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.ResourceFact.State;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** The resources of all services, with the states of those that this node holds. */
public record ResourceFacts(CoreContext context, Workers workers) {
    public List<ResourceFact> all() {
        return !context.agreed() ? List.of() : context.declared().stream()
                .flatMap(service -> Stream.concat(instances(service), Stream.of(service))
                        .flatMap(unit -> of(service, unit))).toList();
    }

    /** If no instance runs, one stands for all. */
    private Stream<ServiceName> instances(ServiceName service) {
        if (!context.configuration().replicated().has(service)) {
            return Stream.empty();
        }
        var all = context.configuration().nodes().keySet().stream()
                .map(node -> ReplicatedServices.instance(service, node)).toList();
        var held = all.stream().filter(unit -> context.record(unit).holder() != 0).toList();
        return held.isEmpty() ? all.stream().limit(1) : held.stream();
    }

    private Stream<ResourceFact> of(ServiceName service, ServiceName unit) {
        int holder = context.record(unit).holder();
        var runsBy = workers.find(unit).flatMap(Worker::keptConfiguration).orElse(context.configuration());
        return runsBy.root(unit).stream().flatMap(root -> root.subtree().skip(1)
                .filter(use -> holder != 0 || use.role() != Role.PROMOTION)
                .map(use -> new ResourceFact(service, holder == 0 ? "" : context.nameOf(holder),
                        use.path().substring(root.path().length() + 1), use.resource().fullName(), depth(use) - 1,
                        holder == 0 ? State.STOPPED : holder == context.self() ? state(use) : State.UNKNOWN,
                        context.isUnmanaged(use.path()), context.health().state(unit, use),
                        context.health().answer(unit, use))));
    }

    private static int depth(TreeNode use) {
        return use.parent().map(parent -> depth(parent) + 1).orElse(0);
    }

    private State state(TreeNode use) {
        return switch (context.health().isAwaited(use) ? ResourceState.STARTED : use.state()) {
            case STARTED -> use.role() == Role.PROMOTION ? State.PROMOTED : State.STARTED;
            case STOPPED -> State.STOPPED;
            case FAILED -> State.FAILED;
            case DISABLED -> State.GIVEN_UP;
        };
    }
}
