package org.quorate.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.api.cman.Link;
import org.quorate.api.cman.NodeName;
import org.quorate.api.rgmanager.Decision;
import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.wire.internal.Exclusion;

/** The problems and causes in the replies of one member's daemons, beyond the states of nodes and services. */
record Findings(DaemonAnswers answers, long nowMs) {
    Stream<HealthProblem> all() {
        return Stream.of(exclusion(), daemons(), links(), quorumDisk(),
                answers.added().stream().map(service -> ServiceProblems.aboutToStart(service.text())),
                answers.explanations().stream().flatMap(service -> pastFailure(service).stream()))
                .flatMap(some -> some);
    }

    private Stream<HealthProblem> exclusion() {
        var members = answers.cman().present().names().stream().map(NodeName::name).toList();
        return answers.exclusions().of(Exclusion.Stage.IN_FORCE).stream().map(exclusion ->
                ProblemKind.of(exclusion.harm()).ofCluster(String.join(", ", exclusion.nodes()),
                        String.join(", ", members)));
    }

    /** cmand knows of every member which daemons have joined their groups. */
    private Stream<HealthProblem> daemons() {
        var groups = new TreeMap<>(Map.of("ccsd", "ccs", "fenced", "fence", "dlmd", "dlm"));
        disk().ifPresent(_ -> groups.put("qdiskd", "qdisk"));
        return answers.cman().present().members().stream().flatMap(member -> groups.keySet().stream()
                .filter(daemon -> !member.isIn(groups.get(daemon)))
                .map(daemon -> ProblemKind.DAEMON_MISSING.ofNode(member.name().name(), daemon)));
    }

    private Stream<HealthProblem> links() {
        return answers.nodes().stream().flatMap(node -> node.links().stream().filter(Link::isDown)
                .map(link -> ProblemKind.LINK_DOWN.ofNode(node.name(), Integer.toString(link.number()))
                        .because(link.problem()).since(link.sinceMillis())));
    }

    private Optional<QuorumDiskConfig> disk() {
        return answers.config().flatMap(QuorumDiskConfig::of);
    }

    private Stream<HealthProblem> quorumDisk() {
        return disk().filter(disk -> disk.votes() > 0 && answers.cman().deviceVotes() <= 0).stream()
                .map(_ -> ProblemKind.DISK_WITHOUT_VOTES.ofCluster().because(answers.cman().warning()));
    }

    /** A record does not say who disabled a service, or that it has failed before; the decisions do. */
    private Optional<HealthProblem> pastFailure(Explanation service) {
        var record = service.record();
        String name = record.name().text();
        var decisions = service.decisions().reversed();
        if (record.is(ServiceState.DISABLED)) {
            return givenUp(decisions).map(one -> ProblemKind.SERVICE_GIVEN_UP.ofService(name).because(one.why())
                    .since(one.when() * 1000));
        }
        return decisions.stream().takeWhile(one -> !DecisionKind.UNFREEZE.includes(one)
                        && !DecisionKind.RESET.includes(one))
                .filter(DecisionKind.RECOVERY::includes).findFirst()
                .filter(one -> record.is(ServiceState.STARTED) && DaemonAnswers.isRecent(one.when(), nowMs))
                .map(one -> ProblemKind.SERVICE_RECOVERED.ofService(name).because(one.line()).since(one.when() * 1000));
    }

    /** The decision with the cause, unless a person disabled it. Central processing does not name the policy. */
    private static Optional<Decision> givenUp(List<Decision> newestFirst) {
        var since = newestFirst.stream().takeWhile(one -> !DecisionKind.START.includes(one)).toList();
        if (since.stream().anyMatch(DecisionKind.DISABLED_BY_PERSON::includes)) {
            return Optional.empty();
        }
        return since.stream()
                .filter(one -> DecisionKind.RECOVERY.includes(one) || DecisionKind.DISABLED_BY_POLICY.includes(one))
                .findFirst();
    }

    /** As {@link Evidence#causes}. */
    Map<String, String> causes() {
        var causes = new TreeMap<String, String>();
        causes.put("", answers.cman().waitsFor());
        answers.reports().stream().flatMap(report -> report.fencing().attempts().stream())
                .forEach(one -> causes.putIfAbsent(one.node(), joined(one.failure(), one.step())));
        for (var service : answers.explanations()) {
            var record = service.record();
            if (record.is(ServiceState.STOPPED, ServiceState.FAILED) || record.partial()) {
                causes.put(record.name().text(), joined(
                        service.decisions().isEmpty() ? "" : service.decisions().getLast().line(),
                        service.waitsFor().isEmpty() ? "" : "it waits for " + service.waitsFor()));
            }
        }
        causes.values().removeIf(String::isEmpty);
        return causes;
    }

    private static String joined(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
    }
}
