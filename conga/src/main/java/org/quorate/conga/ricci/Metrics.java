package org.quorate.conga.ricci;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.quorate.api.cman.CmanReply;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;

/** A node's status in the text format of Prometheus. */
final class Metrics {
    /** Keeps the number of series the same however many services there are. */
    static final int MARGINS_OF_KIND = 32;

    private final StringBuilder text = new StringBuilder();

    private Metrics() {}

    static String of(NodeStatus status, List<CmanReply.Node> linked, Margins margins) {
        var out = new Metrics();
        out.gauge("member", "Whether this node is a member.", bit(status.member()));
        out.gauge("quorate", "Whether this node's partition is quorate.", bit(status.quorum().quorate()));
        out.gauge("votes", "Votes present.", status.quorum().votes());
        out.gauge("votes_needed", "Votes needed for quorum.", status.quorum().needed());
        out.gauge("config_version", "The active config_version.", status.configVersion());
        Function<ClusterStatus.Node, String> node = one -> label("node", one.name());
        out.gauges("node_member", "Whether a node is a member.", status.nodes(), node,
                one -> bit(one.member()));
        out.gauges("node_awaiting_fence", "Whether a node has failed and is not fenced yet.", status.nodes(), node,
                one -> bit(one.lost()));
        out.links(linked);
        Function<ClusterStatus.Service, String> service = one -> label("service", one.name());
        out.gauges("service_state", "A service's state and owner, as labels.", status.services(),
                one -> String.join(",", service.apply(one), label("state", status.stateOf(one)),
                        label("owner", one.owner())), _ -> 1);
        out.gauges("service_restarts", "Restarts by recovery.", status.services(), service,
                ClusterStatus.Service::restarts);
        out.instances(status.instances());
        out.gauges("fence_tested_timestamp_seconds", "When the oldest of the latest tests of fence devices was made.",
                Stream.of(status.evidence().fenceTestedMs()).filter(ms -> ms > 0).toList(), _ -> "", ms -> ms / 1000);
        out.gauges("proven_timestamp_seconds", "When a service last ran on a node, or a method or watchdog fenced it.",
                status.evidence().proofs(), one -> String.join(",", label("kind", one.kind()),
                        label("subject", one.subject()), label("node", one.node())), one -> one.atMs() / 1000);
        out.margins(margins.tightest(MARGINS_OF_KIND).all());
        out.health(Health.of(Survey.local(status.view())));
        return out.text.toString();
    }

    private void instances(List<ClusterStatus.Instance> all) {
        Function<ClusterStatus.Instance, String> where =
                one -> label("service", one.service()) + "," + label("node", one.node());
        gauges("instance_state", "The state of a service's instance on a node, as a label.", all,
                one -> where.apply(one) + "," + label("state", one.state()), _ -> 1);
        gauges("instance_role", "The role of an instance in a service with a primary, as a label.",
                all.stream().filter(ClusterStatus.Instance::hasRole).toList(),
                one -> where.apply(one) + "," + label("role", one.role()), _ -> 1);
        gauges("instance_score", "The promotion score of an instance.",
                all.stream().filter(one -> !one.score().isEmpty()).toList(), where, one -> Long.parseLong(one.score()));
        gauges("instance_can_take_over", "Whether a replica could be promoted now.",
                all.stream().filter(ClusterStatus.Instance::replica).toList(), where,
                one -> bit(one.canTakeOver()));
        gauges("instance_lag_bytes", "How far a replica is behind its primary.",
                all.stream().filter(one -> one.lagBytes() >= 0).toList(), where, ClusterStatus.Instance::lagBytes);
    }

    private void margins(List<Margin> all) {
        Function<Margin, String> what = one -> String.join(",", label("kind", one.timed().kind().text()),
                label("subject", one.timed().subject()), label("part", one.timed().part()),
                label("action", one.timed().call()));
        seconds("margin_longest_seconds", "The longest silence or call of the last 30 days that ended well.", all, what,
                Margin::longestMillis);
        seconds("margin_limit_seconds", "Its time limit, if it has one.",
                all.stream().filter(one -> one.limit().millis() > 0).toList(), what, one -> one.limit().millis());
        gauges("margin_longest_timestamp_seconds", "When it ended.", all, what, one -> one.longest().atMs() / 1000);
        gauges("margin_close_peaks", "The number of those days on which it came close to the limit.", all, what,
                one -> one.closeDays().size());
    }

    private <T> void seconds(String name, String help, List<T> all, Function<T, String> labels,
            ToLongFunction<T> millis) {
        head(name, help);
        for (T one : all) {
            text.append("quorate_" + name + "{" + labels.apply(one) + "} "
                    + BigDecimal.valueOf(millis.applyAsLong(one), 3).toPlainString() + "\n");
        }
    }

    private void health(Health health) {
        gauges("health", "Whether this is the verdict, as this node sees the cluster.", List.of(Severity.values()),
                one -> label("verdict", one.verdict()), one -> bit(one == health.worst()));
        var counts = new TreeMap<String, Integer>();
        health.problems().forEach(one -> counts.merge(String.join(",", label("kind", one.kind()),
                label("severity", one.severity()), label("subject", one.subject())), 1, Integer::sum));
        gauges("problems", "The problems of a kind that a node, a service or the cluster has.",
                List.copyOf(counts.keySet()), labels -> labels, counts::get);
        gauges("problems_of_kind", "The number of problems of each kind, also if it is 0.",
                List.of(ProblemKind.values()),
                kind -> label("kind", kind.text()) + "," + label("severity", kind.severity().text()),
                kind -> health.problems().stream().filter(one -> one.kind().equals(kind.text()) && !one.accepted())
                        .count());
        var ends = new TreeMap<String, Long>();
        health.problems().stream().filter(HealthProblem::accepted).forEach(one -> ends.merge(
                label("kind", one.kind()) + "," + label("subject", one.subject()), one.acceptedUntilMs(), Math::min));
        gauges("accepted_until_timestamp_seconds", "When the acceptance of a present warning ends.",
                List.copyOf(ends.keySet()), labels -> labels, labels -> ends.get(labels) / 1000);
    }

    private void links(List<CmanReply.Node> nodes) {
        var known = nodes.stream().flatMap(node -> node.links().stream().filter(link -> link.isUp() || link.isDown())
                .map(link -> Map.entry(node.name(), link))).toList();
        if (!known.isEmpty()) {
            gauges("link_up", "Whether heartbeats pass both ways on link 1 or 2 to a member.", known,
                    one -> label("node", one.getKey()) + "," + label("link", Integer.toString(one.getValue().number())),
                    one -> bit(one.getValue().isUp()));
        }
    }

    private void gauge(String name, String help, int value) {
        head(name, help).append("quorate_" + name + " " + value + "\n");
    }

    private <T> void gauges(String name, String help, List<T> all, Function<T, String> labels,
            ToLongFunction<T> value) {
        head(name, help);
        for (T one : all) {
            text.append("quorate_" + name + "{" + labels.apply(one) + "} " + value.applyAsLong(one) + "\n");
        }
    }

    private StringBuilder head(String name, String help) {
        return text.append("# HELP quorate_" + name + " " + help + "\n# TYPE quorate_" + name + " gauge\n");
    }

    private static String label(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    private static int bit(boolean value) {
        return value ? 1 : 0;
    }
}
