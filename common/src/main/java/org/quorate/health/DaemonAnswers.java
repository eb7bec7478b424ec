package org.quorate.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.api.ccs.NodeReadiness;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.fence.FenceReply;
import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.config.ClusterConfig;
import org.quorate.wire.internal.InternalReply;

/**
 * The replies of one member's daemons, and its cluster.conf.
 *
 * @param explanations of the services for which {@link #needsExplanation} holds
 * @param hung         the daemons that accept connections and do not answer
 * @param readiness    of the members, as ccsd has collected it
 * @param added        the new services that rgmanager is about to place
 */
public record DaemonAnswers(CmanReply.Status cman, List<CmanReply.Node> nodes, InternalReply.Exclusions exclusions,
        Resources resources, List<Explanation> explanations, FenceReply.Failures fencing, List<String> hung,
        Optional<ClusterConfig> config, List<NodeReadiness> readiness, List<ServiceName> added) {
    /** How long a failure from which a service has recovered stays a warning. */
    static final Duration RECENT = Duration.ofMinutes(10);

    /** The replies of rgmanager. */
    public record Resources(RgReply.Services services, RgReply.Managers managers, boolean locked,
            RgReply.Instances instances) {
        /** Without an rgmanager. */
        public static final Resources NONE = new Resources(new RgReply.Services(false, List.of()),
                new RgReply.Managers(List.of(), 0), false, new RgReply.Instances(List.of()));
    }

    /** Whether the judgement of a service depends on rgmanager's decisions about it. */
    public static boolean needsExplanation(ServiceRecord service, long nowMs) {
        return service.is(ServiceState.STOPPED, ServiceState.FAILED, ServiceState.DISABLED) || service.partial()
                || service.is(ServiceState.STARTED) && isRecent(service.transition(), nowMs);
    }

    static boolean isRecent(long seconds, long nowMs) {
        return nowMs - seconds * 1000 < RECENT.toMillis();
    }

    /** The status that they amount to. {@code scrub} removes secrets from what agents have said. */
    public ClusterStatus status(long nowMs, UnaryOperator<String> scrub) {
        var epoch = cman.present();
        var all = nodes.stream().filter(node -> node.id() > 0).map(this::describe).toList();
        var names = new HashMap<Integer, String>();
        all.forEach(node -> names.put(node.id(), node.name()));
        var services = resources.services().services().stream().map(one -> new ClusterStatus.Service(one.name().text(),
                one.state().text(), names.getOrDefault(one.owner(), ""), names.getOrDefault(one.lastOwner(), ""),
                one.restarts(), one.transition() * 1000, one.frozen(), one.partial())).toList();
        var instances = resources.instances().instances().stream().map(one -> new ClusterStatus.Instance(
                one.service().text(), names.getOrDefault(one.node(), ""), one.state(), one.score(),
                scrub.apply(one.note()))).toList();
        var quorum = new ClusterStatus.Quorum(epoch.number(), epoch.quorate(), epoch.votes(), epoch.quorum(),
                cman.expectedVotes(), cman.deviceVotes());
        var findings = new Findings(this, nowMs);
        var causes = findings.causes();
        causes.replaceAll((_, cause) -> scrub.apply(cause));
        var known = resources.services().ready() ? services : List.<ClusterStatus.Service>of();
        var members = new MemberFindings(reports(), epoch.names(), known);
        var found = Stream.of(findings.all(), members.all(),
                        config.stream().flatMap(file -> new Readiness(file, all, known, members).all()))
                .flatMap(some -> some).map(problem -> problem.because(scrub.apply(problem.cause()))
                        .seenBy(problem.seenBy().isEmpty() ? cman.nodeName() : problem.seenBy())).distinct().toList();
        return new ClusterStatus(cman.clusterName(), cman.nodeName(), cman.configVersion(), quorum, all,
                resources.services().ready(), resources.locked(), services, instances,
                new Evidence(List.of(), causes, found));
    }

    /** What this node's daemons have just said, then what ccsd has collected from those that are still members. */
    List<NodeReadiness> reports() {
        var own = new NodeReadiness(cman.nodeName(), "", "", "", List.of(), List.of(), fencing,
                resources.managers().overdue(), hung);
        var members = cman.present().names();
        return Stream.concat(Stream.of(own),
                readiness.stream().filter(one -> members.contains(new NodeName(one.node())))).toList();
    }

    private ClusterStatus.Node describe(CmanReply.Node node) {
        var member = cman.present().member(new NodeId(node.id()));
        String absence = node.victim() ? "lost" : "offline";
        var managers = resources.managers();
        return new ClusterStatus.Node(node.name(), node.id(), node.votes(), member.isPresent() ? "member" : absence,
                managers.nodes().contains(node.id()), managers.maintained().contains(node.id()),
                member.map(Member::configVersion).orElse(0), node.joinedAtMillis(), node.lastFencedMillis(),
                node.addresses());
    }
}
