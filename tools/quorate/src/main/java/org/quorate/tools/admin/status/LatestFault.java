package org.quorate.tools.admin.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.event.ClusterEvent.NodeFenced;
import org.quorate.event.EventKinds;
import org.quorate.event.incident.Incident;
import org.quorate.event.loss.Cause;
import org.quorate.event.loss.NodeLoss;
import org.quorate.health.ClusterStatus;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.JsonText;

/**
 * The latest incident in which a node or a service has failed.
 *
 * @param losses none unless nodes were lost
 */
record LatestFault(Incident incident, List<NodeLoss> losses) {
    static LatestFault of(Incident incident) {
        return new LatestFault(incident, incident.kind() != Incident.Kind.NODE_LOST ? List.of()
                : incident.subjects().stream().map(node -> NodeLoss.of(incident, node)).toList());
    }

    /** A query that runs beside those for the present state, which is shown also if this one hangs or fails. */
    record Query(CompletableFuture<Optional<LatestFault>> answer) {
        /** How much longer than for the present state the screen waits: a busy machine must not lose the story. */
        private static final Duration GRACE = Duration.ofSeconds(2);

        static Query begin(Supplier<Optional<Incident>> record) {
            // Virtual threads would delay the end of a command.
            return new Query(CompletableFuture.supplyAsync(() -> record.get().map(LatestFault::of),
                    task -> Thread.ofPlatform().daemon().name("incident").start(task)));
        }

        Optional<LatestFault> result() {
            return answer.exceptionally(_ -> Optional.empty())
                    .completeOnTimeout(Optional.empty(), GRACE.toMillis(), TimeUnit.MILLISECONDS).join();
        }
    }

    /** The incident with only the outages of this service; empty if it has not touched the service. */
    Optional<LatestFault> of(String service) {
        var own = incident.outages().stream().filter(one -> one.service().equals(service)).toList();
        return Optional.of(new LatestFault(new Incident(incident.id(), incident.kind(), incident.subjects(),
                incident.events(), own), losses)).filter(_ -> !own.isEmpty() || incident.subjects().contains(service));
    }

    /** When the first node was last heard, or else the time of the first event. */
    long atMillis() {
        return losses.stream().mapToLong(NodeLoss::atMillis).min().orElse(incident.beganMillis());
    }

    /** Whether nodes are silent or await their fencing, and this incident is about none of those absences. */
    boolean isOlderThan(HealthReport report) {
        var index = ProblemIndex.of(report.health());
        var failing = report.status().nodes().stream()
                .filter(node -> index.isSilent(node.name()) || node.lost() && report.status().quorum().quorate())
                .map(ClusterStatus.Node::name).toList();
        return !failing.isEmpty() && losses.stream().noneMatch(loss -> !loss.back() && failing.contains(loss.node()));
    }

    /** Whether all nodes went down together. */
    boolean isBlackout() {
        return !losses.isEmpty() && losses.stream().allMatch(loss -> loss.cause() == Cause.ALL_DOWN);
    }

    boolean wasFenced(String node) {
        return incident.all(NodeFenced.class)
                .anyMatch(one -> one.node().equals(node) && !one.how().equals(NodeFenced.REJOINED));
    }

    /** The nodes that were fenced, and have not joined since. */
    Set<String> away() {
        return losses.stream().filter(loss -> !loss.back()).map(NodeLoss::node).filter(this::wasFenced)
                .collect(Collectors.toSet());
    }

    Map<String, Object> json() {
        return JsonText.object("id", incident.id(), "kind", EventKinds.nameOf(incident.kind()), "atMs", atMillis(),
                "subjects", incident.subjects(),
                "losses", losses.stream().map(loss -> JsonText.object("node", loss.node(),
                        "cause", loss.cause().word(), "fenced", wasFenced(loss.node()), "back", loss.back())).toList(),
                "outages", incident.outages().stream().map(one -> JsonText.object("service", one.service(),
                        "from", one.from(), "to", one.to(), "beganMs", one.beganMillis(),
                        "endedMs", one.endedMillis())).toList());
    }
}
