package org.quorate.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.protocol.fence.MissingUnfence;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceState;

/**
 * The problems that members report of themselves. A member may have several reports, each with a part.
 *
 * @param listeningDevices the fence devices that only wait for a crash kernel, which no fencing could test either
 * @param knownAlive the members whose ccsd may be silent although they run
 */
record MemberFindings(List<NodeReadiness> reports, List<MemberProbes> probes, List<NodeName> members,
        List<ClusterStatus.Service> services, List<String> listeningDevices, List<String> knownAlive) {
    Stream<HealthProblem> all() {
        return Stream.of(unchecked(), releases(), untestable(), headStarts(), platforms(), essentials(),
                probes.stream().flatMap(this::obstacles),
                reports.stream().flatMap(report -> of(report).stream().map(problem -> problem.seenBy(report.node()))))
                .flatMap(some -> some);
    }

    private Stream<HealthProblem> obstacles(MemberProbes member) {
        var enabled = services.stream().filter(one -> !one.isRecordedAs(ServiceState.DISABLED))
                .map(ClusterStatus.Service::name).collect(Collectors.toSet());
        return member.obstacles().stream().filter(one -> one.service().isEmpty() || enabled.contains(one.service()))
                .map(one -> (one.service().isEmpty() ? ProblemKind.of(one.kind()).ofNode(member.node())
                        : ProblemKind.of(one.kind()).ofService(one.service(), member.node()))
                        .because(one.why()).seenBy(member.node()));
    }

    /** One problem for each service, although most of these findings come from every member. */
    private Stream<HealthProblem> essentials() {
        return byService(probes.stream().flatMap(member -> member.essentials().stream()).distinct().toList())
                .entrySet().stream()
                .map(one -> ProblemKind.ESSENTIAL_RESOURCE.ofService(one.getKey()).because(one.getValue()));
    }

    private List<HealthProblem> of(NodeReadiness report) {
        String node = report.node();
        var problems = new ArrayList<HealthProblem>();
        if (!report.file().isEmpty()) {
            problems.add(ProblemKind.FILE_DIFFERS.ofNode(node).because(report.file()));
        }
        if (!report.fencing().faults().isEmpty()) {
            problems.add(ProblemKind.FENCE_SETTINGS.ofCluster().because(String.join("; ", report.fencing().faults())));
        }
        report.hung().forEach(daemon -> problems.add(ProblemKind.DAEMON_HANGS.ofNode(node, daemon)));
        report.overdue().forEach(check -> problems.add(ProblemKind.CHECK_HANGS.ofService(nameOf(check), node)
                .because("the agent " + check.type() + " has not returned").since(check.sinceMillis())));
        // The device of an absent node may have no power either.
        report.fencing().checks().stream().filter(check -> members.contains(new NodeName(check.node())))
                .map(check -> kindOf(check).ofNode(check.node(), check.device()).because(check.why())
                        .since(check.sinceMillis()))
                .forEach(problems::add);
        var lacks = byService(report.lacks());
        services.stream().filter(one -> lacks.containsKey(one.name()) && !one.isRecordedAs(ServiceState.DISABLED))
                .forEach(one -> problems.add(ProblemKind.NODE_LACKS.ofService(one.name(), node)
                        .because("it has no " + lacks.get(one.name()))));
        byService(report.atBoot()).forEach((service, files) ->
                problems.add(ProblemKind.STARTS_AT_BOOT.ofService(service, node).because("see " + files)));
        return problems;
    }

    /** Any member's word counts that the node is not unfenced. */
    private ProblemKind kindOf(FenceReply.FailedCheck check) {
        if (!check.calledOff()) {
            return ProblemKind.FENCE_DEVICE_FAILS;
        }
        var missing = new MissingUnfence(check.node(), check.device());
        return probes.stream().anyMatch(member -> member.notUnfenced().contains(missing)) ? ProblemKind.NOT_UNFENCED
                : ProblemKind.WRONG_PLUG;
    }

    /** The check of an instance counts for its service. */
    private String nameOf(RgReply.OverdueCheck check) {
        String name = check.service().text();
        return services.stream().anyMatch(one -> one.name().equals(name)) ? name : name.replaceFirst("@\\d+$", "");
    }

    private static Map<String, String> byService(List<NodeReadiness.Finding> findings) {
        return findings.stream().collect(Collectors.groupingBy(NodeReadiness.Finding::service, TreeMap::new,
                Collectors.mapping(NodeReadiness.Finding::what, Collectors.joining(", "))));
    }

    private Stream<HealthProblem> untestable() {
        return probes.stream().flatMap(member -> member.untestable().entrySet().stream()
                .filter(device -> !listeningDevices.contains(device.getKey()))
                .map(device -> ProblemKind.FENCE_DEVICE_UNTESTABLE.ofCluster(device.getKey())
                        .because(device.getValue()).seenBy(member.node())));
    }

    private Stream<HealthProblem> headStarts() {
        return probes.stream().flatMap(member -> member.headStarts().stream().flatMap(one -> of(one).stream())
                .map(problem -> problem.seenBy(member.node())));
    }

    private static Optional<HealthProblem> of(HeadStart start) {
        String untimed = "no fencing has timed its method " + start.untimed().stream().map(String::valueOf)
                .collect(Collectors.joining(" or ")) + " yet";
        long seconds = Math.ceilDiv(start.millis(), 1000);
        if (!start.written()) {
            return Optional.of(ProblemKind.HEAD_START_GUESSED.ofNode(start.peer())
                    .because(untimed + ", so the second node waits " + seconds + " s"))
                    .filter(_ -> !start.untimed().isEmpty());
        }
        // A site that turns the head start off has its own way to decide the race, such as an agent's delay.
        if (start.millis() > 0 && start.millis() < start.slowestMillis()) {
            return Optional.of(ProblemKind.HEAD_START_EXCEEDED.ofNode(start.peer()).because("it is " + seconds
                    + " s, a fencing took " + Math.ceilDiv(start.slowestMillis(), 1000) + " s, and "
                    + Math.ceilDiv(start.neededMillis(), 1000) + " s are safe"));
        }
        return Optional.of(ProblemKind.HEAD_START_SHORT.ofNode(start.peer()).because("it is " + seconds + " s, and "
                + Math.ceilDiv(start.neededMillis(), 1000) + " s are safe"
                + (start.untimed().isEmpty() ? " by the measured times" : " by a guess, as " + untimed)))
                .filter(_ -> start.millis() < start.neededMillis());
    }

    private Stream<HealthProblem> platforms() {
        return probes.stream().filter(member -> !member.platform().isEmpty()).map(member -> ProblemKind.PLATFORM
                .ofNode(member.node()).because(String.join(". ", member.platform())).seenBy(member.node()));
    }

    /** Every answer of a ccsd names its release, so a report without one stands for no answer at all. */
    private Stream<HealthProblem> unchecked() {
        return reports.stream().filter(report -> !report.unchecked().isEmpty()).map(report -> {
            var problem = ProblemKind.UNCHECKED.ofNode(report.node());
            return report.release().isEmpty() && !knownAlive.contains(report.node())
                    ? problem.advised(Remedy.AWAIT_ANSWER) : problem.because(report.unchecked());
        });
    }

    private Stream<HealthProblem> releases() {
        var known = reports.stream().filter(report -> !report.release().isEmpty()).toList();
        if (known.stream().map(NodeReadiness::release).distinct().count() < 2) {
            return Stream.empty();
        }
        return Stream.of(ProblemKind.RELEASE_DIFFERS.ofCluster().because(known.stream()
                .map(report -> report.node() + ": " + report.release()).collect(Collectors.joining(", "))));
    }
}
