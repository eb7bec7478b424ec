package org.quorate.health;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;

/**
 * The problems that standing orders cause.
 *
 * @param nodes by their ids
 */
record OrderProblems(OrderFacts facts, Map<Integer, ClusterStatus.Node> nodes) {

    Stream<HealthProblem> all() {
        return Stream.of(facts.pausedResources().stream()
                        .map(one -> ProblemKind.RESOURCE_PAUSED.ofService(one.service().text(), one.path())
                                .because(noteOf(facts, one.service(), one.path()))),
                facts.bans().stream().map(this::of), facts.pendingUpdates().stream().map(this::of),
                facts.abandoned().stream().map(this::of)).flatMap(some -> some);
    }

    /** The reason and the end of the pause of a resource, or with an empty path of a service; empty without both. */
    static String noteOf(OrderFacts facts, ServiceName service, String path) {
        return facts.notes().stream().filter(one -> one.service().equals(service) && one.path().equals(path))
                .flatMap(one -> Stream.of(one.reason(), one.until() == 0 ? ""
                        : "the pause ends at " + Instant.ofEpochSecond(one.until())))
                .filter(words -> !words.isEmpty()).collect(Collectors.joining("; "));
    }

    private HealthProblem of(OrderFacts.Ban ban) {
        var problem = ProblemKind.SERVICE_BANNED.ofService(ban.service().text(), nameOf(ban.node()));
        return ban.until() == 0 ? problem
                : problem.advised(Remedy.AWAIT_END_OF_BAN, Instant.ofEpochSecond(ban.until()).toString());
    }

    private HealthProblem of(OrderFacts.PendingUpdate update) {
        return on(update.node(), ProblemKind.UPDATE_PENDING.ofService(update.service().text(), nameOf(update.node()),
                Integer.toString(update.version())));
    }

    private HealthProblem of(OrderFacts.Abandoned removed) {
        int node = removed.unit().holder();
        var problem = ProblemKind.SERVICE_ABANDONED.ofService(removed.service().text(), nameOf(node));
        return removed.unit().is(ServiceState.FAILED) ? problem.advised(Remedy.REPEAT_STOP) : on(node, problem);
    }

    /** No order for a single service helps on a paused node. */
    private HealthProblem on(int node, HealthProblem problem) {
        return facts.reserved().stream().filter(one -> one.node() == node).findFirst()
                .map(one -> problem.advised(remedy(one))).orElse(problem);
    }

    /** The problems of those services that a paused node keeps, which replace the ones that their states suggest. */
    Stream<HealthProblem> ofReserved(List<ClusterStatus.Service> services) {
        var byName = services.stream().collect(Collectors.groupingBy(ClusterStatus.Service::name));
        return facts.reserved().stream().flatMap(one -> byName.getOrDefault(one.service().text(), List.of()).stream()
                .filter(service -> service.frozen() && !service.isRecordedAs(ServiceState.FAILED))
                .map(service -> of(service, one)));
    }

    private HealthProblem of(ClusterStatus.Service service, OrderFacts.Reserved reserved) {
        String node = nameOf(reserved.node());
        if (!service.owner().isEmpty() && !isMember(reserved.node())) {
            return ProblemKind.SERVICE_UNKNOWN.ofService(service.name(), node).advised(remedy(reserved));
        }
        var problem = service.isRecordedAs(ServiceState.STOPPED)
                ? ProblemKind.SERVICE_DOWN.ofService(service.name()).since(service.sinceMs())
                : ProblemKind.SERVICE_FROZEN.ofService(service.name());
        return problem.advised(remedy(reserved), node);
    }

    private Remedy remedy(OrderFacts.Reserved reserved) {
        return isMember(reserved.node()) ? Remedy.RESUME_NODE
                : reserved.isOff() ? Remedy.RESUME_FENCED : Remedy.RESUME_ABSENT;
    }

    private boolean isMember(int node) {
        return nodes.containsKey(node) && nodes.get(node).member();
    }

    private String nameOf(int node) {
        return nodes.containsKey(node) ? nodes.get(node).name() : "node " + node;
    }
}
