package org.quorate.conga.ricci;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.rgmanager.ResourceFact;

/** A node's status as gauges of Prometheus. */
final class Metrics {
    /** Keeps the number of series the same however many services there are. */
    static final int MARGINS_OF_KIND = 32;

    private final MetricSnapshots.Builder snapshots = MetricSnapshots.builder();

    private Metrics() {}

    /** The text format, in UTF-8. It leaves out a gauge that has no series. */
    static byte[] text(MetricSnapshots gauges) throws IOException {
        var out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, gauges);
        return out.toByteArray();
    }

    static MetricSnapshots of(NodeStatus status, List<CmanReply.Node> linked, Margins margins,
            List<ResourceFact> resources) {
        var out = new Metrics();
        out.gauge("member", "Whether this node is a member.", bit(status.member()));
        out.gauge("quorate", "Whether this node's partition is quorate.", bit(status.quorum().quorate()));
        out.gauge("votes", "Votes present.", status.quorum().votes());
        out.gauge("votes_needed", "Votes needed for quorum.", status.quorum().needed());
        out.gauge("config_version", "The active config_version.", status.configVersion());
        Function<ClusterStatus.Node, Labels> node = one -> Labels.of("node", one.name());
        out.gauges("node_member", "Whether a node is a member.", status.nodes(), node,
                one -> bit(one.member()));
        out.gauges("node_awaiting_fence", "Whether a node has failed and is not fenced yet.", status.nodes(), node,
                one -> bit(one.lost()));
        out.links(linked);
        out.gauges("service_state", "A service's state and owner, as labels.", status.services(),
                one -> Labels.of("service", one.name(), "state", status.stateOf(one), "owner", one.owner()), _ -> 1);
        out.gauges("service_restarts", "Restarts by recovery.", status.services(),
                one -> Labels.of("service", one.name()), ClusterStatus.Service::restarts);
        out.gauges("health_check_passes", "Whether the last health check of a resource on this node has passed.",
                resources.stream().filter(one -> one.health() != ResourceFact.Health.NONE).toList(),
                one -> Labels.of("service", one.service().text(), "resource", one.name()),
                one -> bit(one.health() == ResourceFact.Health.PASSES));
        out.instances(status.instances());
        out.gauges("fence_tested_timestamp_seconds", "When the oldest of the latest tests of fence devices was made.",
                Stream.of(status.evidence().fenceTestedMs()).filter(ms -> ms > 0).toList(), _ -> Labels.EMPTY,
                Metrics::seconds);
        out.gauges("proven_timestamp_seconds", "When a service last ran on a node, or a method or watchdog fenced it.",
                status.evidence().proofs(),
                one -> Labels.of("kind", one.kind(), "subject", one.subject(), "node", one.node()),
                one -> seconds(one.atMs()));
        out.margins(margins.tightest(MARGINS_OF_KIND).all());
        out.health(Health.of(Survey.local(status.view())));
        return out.snapshots.build();
    }

    private void instances(List<ClusterStatus.Instance> all) {
        Function<ClusterStatus.Instance, Labels> where = one -> Labels.of("service", one.service(), "node", one.node());
        gauges("instance_state", "The state of a service's instance on a node, as a label.", all,
                one -> where.apply(one).add("state", one.state()), _ -> 1);
        gauges("instance_role", "The role of an instance in a service with a primary, as a label.",
                all.stream().filter(ClusterStatus.Instance::hasRole).toList(),
                one -> where.apply(one).add("role", one.role()), _ -> 1);
        gauges("instance_score", "The promotion score of an instance.",
                all.stream().filter(one -> !one.score().isEmpty()).toList(), where, one -> Long.parseLong(one.score()));
        gauges("instance_can_take_over", "Whether a replica could be promoted now.",
                all.stream().filter(ClusterStatus.Instance::replica).toList(), where,
                one -> bit(one.canTakeOver()));
        gauges("instance_lag_bytes", "How far a replica is behind its primary.",
                all.stream().filter(one -> one.lagBytes() >= 0).toList(), where, ClusterStatus.Instance::lagBytes);
    }

    private void margins(List<Margin> all) {
        Function<Margin, Labels> what = one -> Labels.of("kind", one.timed().kind().text(),
                "subject", one.timed().subject(), "part", one.timed().part(), "action", one.timed().call());
        gauges("margin_longest_seconds", "The longest silence or call of the last 30 days that ended well.", all, what,
                one -> seconds(one.longestMillis()));
        gauges("margin_limit_seconds", "Its time limit, if it has one.",
                all.stream().filter(one -> one.limit().millis() > 0).toList(), what,
                one -> seconds(one.limit().millis()));
        gauges("margin_longest_timestamp_seconds", "When it ended.", all, what, one -> seconds(one.longest().atMs()));
        gauges("margin_close_peaks", "The number of those days on which it came close to the limit.", all, what,
                one -> one.closeDays().size());
    }

    private void health(Health health) {
        gauges("health", "Whether this is the verdict, as this node sees the cluster.", List.of(Severity.values()),
                one -> Labels.of("verdict", one.verdict()), one -> bit(one == health.worst()));
        var counts = new TreeMap<Labels, Integer>();
        health.problems().forEach(one -> counts.merge(
                Labels.of("kind", one.kind(), "severity", one.severity(), "subject", one.subject()), 1, Integer::sum));
        gauges("problems", "The problems of a kind that a node, a service or the cluster has.",
                List.copyOf(counts.keySet()), labels -> labels, counts::get);
        gauges("problems_of_kind", "The number of problems of each kind, also if it is 0.",
                List.of(ProblemKind.values()),
                kind -> Labels.of("kind", kind.text(), "severity", kind.severity().text()),
                kind -> health.problems().stream().filter(one -> one.kind().equals(kind.text()) && !one.accepted())
                        .count());
        var ends = new TreeMap<Labels, Long>();
        health.problems().stream().filter(HealthProblem::accepted).forEach(one -> ends.merge(
                Labels.of("kind", one.kind(), "subject", one.subject()), one.acceptedUntilMs(), Math::min));
        gauges("accepted_until_timestamp_seconds", "When the acceptance of a present warning ends.",
                List.copyOf(ends.keySet()), labels -> labels, labels -> seconds(ends.get(labels)));
    }

    private void links(List<CmanReply.Node> nodes) {
        var known = nodes.stream().flatMap(node -> node.links().stream().filter(link -> link.isUp() || link.isDown())
                .map(link -> Map.entry(node.name(), link))).toList();
        gauges("link_up", "Whether heartbeats pass both ways on link 1 or 2 to a member.", known,
                one -> Labels.of("node", one.getKey(), "link", Integer.toString(one.getValue().number())),
                one -> bit(one.getValue().isUp()));
    }

    private void gauge(String name, String help, int value) {
        gauges(name, help, List.of(value), _ -> Labels.EMPTY, one -> one);
    }

    private <T> void gauges(String name, String help, List<T> all, Function<T, Labels> labels,
            ToDoubleFunction<T> value) {
        // A second series with the same labels would fail the whole scrape.
        var series = new TreeMap<Labels, Double>();
        all.forEach(one -> series.putIfAbsent(labels.apply(one), value.applyAsDouble(one)));
        var gauge = GaugeSnapshot.builder().name("quorate_" + name).help(help);
        series.forEach((key, number) ->
                gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(key).value(number).build()));
        snapshots.metricSnapshot(gauge.build());
    }

    private static double seconds(long millis) {
        return millis / 1000.0;
    }

    private static int bit(boolean value) {
        return value ? 1 : 0;
    }
}
