package org.quorate.tools.admin.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.ProblemKind;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.tools.admin.change.Names;

/** The rows of the nodes and services. In each table the second column is the state, and the last has notes. */
record StatusTables(ClusterStatus status, Health health, ProblemIndex index) {
    static final List<String> NODE_HEAD = List.of("Node", "State", "Notes");
    static final List<String> SERVICE_HEAD = List.of("Service", "State", "Node", "Notes");
    private static final int MOST_SERVICES = 20;
    /** Among many services, so many are named of those with the same trouble on the same node. */
    private static final int MOST_ALIKE = 3;

    List<List<String>> nodes() {
        return status.nodes().stream().map(this::row).toList();
    }

    private List<String> row(ClusterStatus.Node node) {
        boolean self = node.name().equals(status.node());
        // Only the local rgmanager knows of the others.
        boolean unmanaged = node.member() && !node.rgmanager() && (self || status.servicesKnown());
        return List.of(node.name(), node.state(), notes(self ? "this node" : "",
                index.isSilent(node.name()) ? "no answer" : "",
                node.maintenance() ? "drained" : "", status.isHandsOff(node.name()) ? "paused" : "",
                unmanaged && status.quorum().quorate() ? "no rgmanager" : ""));
    }

    /** Unless {@code all} are wanted, many services are counted instead of listed. */
    List<List<String>> services(boolean all) {
        var instances = status.instances().stream().collect(Collectors.groupingBy(ClusterStatus.Instance::service));
        boolean folds = !all && status.services().size() > MOST_SERVICES;
        var rows = new ArrayList<List<String>>();
        var alike = new HashMap<List<String>, Integer>();
        var folded = new TreeMap<String, TreeMap<String, Integer>>();
        for (var service : status.services()) {
            var row = row(service);
            boolean calm = status.is(service, ServiceState.STARTED) && row.getLast().isEmpty();
            if (folds && !instances.containsKey(service.name())
                    && (calm || alike.merge(row.subList(1, row.size()), 1, Integer::sum) > MOST_ALIKE)) {
                folded.computeIfAbsent(service.owner(), _ -> new TreeMap<>()).merge(row.get(1), 1, Integer::sum);
            } else {
                rows.add(row);
                instances.getOrDefault(service.name(), List.of()).forEach(one -> rows.add(row(one)));
            }
        }
        health.problems().stream().filter(one -> one.is(ProblemKind.SERVICE_ABANDONED)).forEach(one ->
                rows.add(List.of(Names.shortName(one.subject()), "removed", one.node(), "may still run")));
        folded.forEach((node, states) -> states.forEach((state, count) ->
                rows.add(List.of(count + " more", state, node, "--all lists them"))));
        return rows;
    }

    private List<String> row(ClusterStatus.Service service) {
        boolean fencing = !service.frozen()
                && index.about(service.owner()).anyMatch(one -> one.is(ProblemKind.NODE_LOST));
        // A service that has failed to stop has no owner, and may still run on its last one.
        return List.of(Names.shortName(service.name()), status.wordFor(service),
                status.is(service, ServiceState.FAILED) ? service.lastOwner() : service.owner(),
                notes(index.isSilent(service.owner()) ? "no answer from its node" : "",
                        fencing ? "waits for the fencing" : "",
                        service.frozen() ? "paused" : "", service.partial() ? "partly failed" : "",
                        service.restarts() > 0 ? "recoveries: " + service.restarts() : "", orders(service)));
    }

    private String orders(ClusterStatus.Service service) {
        return Stream.of(index.of(service, ProblemKind.UNHEALTHY).limit(1).map(_ -> "fails its health check"),
                        index.of(service, ProblemKind.RESOURCE_STOPPED).map(one -> one.stoppedResource() + " stopped"),
                        index.of(service, ProblemKind.RESOURCE_PAUSED).map(one -> one.resource() + " paused"),
                        index.of(service, ProblemKind.UPDATE_PENDING).limit(1).map(_ -> "update pending"),
                        index.of(service, ProblemKind.SERVICE_BANNED).map(ban -> "banned from " + ban.node()
                                + (ProblemIndex.endOf(ban).isEmpty() ? "" : " until " + ProblemIndex.endOf(ban))))
                .flatMap(some -> some).collect(Collectors.joining(", "));
    }

    /** An agent that gives no note tells only by its score whether a replica has caught up. */
    private static List<String> row(ClusterStatus.Instance instance) {
        boolean scoreOnly = instance.note().isEmpty() && !instance.score().isEmpty();
        return List.of("", instance.state(), instance.node(),
                scoreOnly ? "score " + instance.score() : instance.note());
    }

    private static String notes(String... notes) {
        return Stream.of(notes).filter(note -> !note.isEmpty()).collect(Collectors.joining(", "));
    }
}
