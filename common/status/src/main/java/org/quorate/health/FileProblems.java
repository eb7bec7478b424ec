package org.quorate.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.ServiceFile.Summary;
import org.quorate.protocol.rgmanager.ServiceState;

/** The members whose files of a service are not those of its owner, or else of the first member that has them. */
record FileProblems(List<MemberProbes> members, List<ClusterStatus.Service> services) {
    private static final int MOST_NAMED = 3;

    Stream<HealthProblem> all() {
        var byService = new HashMap<String, Map<String, List<Summary>>>();
        members.forEach(member -> member.files().forEach(file -> byService
                .computeIfAbsent(file.service(), _ -> new LinkedHashMap<>())
                .computeIfAbsent(member.node(), _ -> new ArrayList<>()).add(file)));
        return services.stream().filter(one -> !one.isRecordedAs(ServiceState.DISABLED))
                .filter(one -> byService.containsKey(one.name())).flatMap(one -> of(one, byService.get(one.name())));
    }

    private Stream<HealthProblem> of(ClusterStatus.Service service, Map<String, List<Summary>> byNode) {
        String model = byNode.containsKey(service.owner()) ? service.owner() : byNode.keySet().iterator().next();
        return byNode.keySet().stream().flatMap(node -> {
            var faults = byNode.get(node).stream().flatMap(file -> fault(file, model, byNode.get(model))).toList();
            return Stream.of(faults).filter(some -> !some.isEmpty() && !lacksSomething(node, service.name()))
                    .map(some -> ProblemKind.FILES_DIFFER.ofService(service.name(), node).seenBy(node)
                            .because(String.join("; ", some.subList(0, Math.min(MOST_NAMED, some.size())))
                                    + (some.size() > MOST_NAMED ? "; and more" : "")));
        });
    }

    private static Stream<String> fault(Summary file, String model, List<Summary> ofModel) {
        if (!file.isCompared()) {
            return Stream.of(file.path() + " is " + file.state());
        }
        return ofModel.stream().filter(other -> other.path().equals(file.path()) && other.isCompared()
                && !other.state().equals(file.state())).map(_ -> file.path() + " is not as on " + model);
    }

    /** A unit that a node lacks is a problem already. */
    private boolean lacksSomething(String node, String service) {
        return members.stream().filter(member -> member.node().equals(node))
                .flatMap(member -> member.readiness().lacks().stream()).map(NodeReadiness.Finding::service)
                .anyMatch(service::equals);
    }
}
