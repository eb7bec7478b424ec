package org.quorate.tools.admin.status;

import static org.quorate.tools.admin.check.HealthReport.INDENT;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.event.EventText;
import org.quorate.health.ClusterStatus;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;
import org.quorate.tools.cli.Display.Paint;
import org.quorate.tools.cli.Table;
import org.quorate.wording.Prose;

/**
 * The screen of {@code quorate status}: a headline, the tables, the latest incident, and each problem once with its
 * remedy. The headline is the title of the worst problem, whose remedy therefore stands below without that title.
 */
final class StatusScreen {
    private static final List<String> GOOD = List.of("member", "started", "primary", "replica", "promoted");
    private static final List<String> BAD = List.of("lost", "failed", "down", "unknown", "given-up");

    private final Snapshot snapshot;
    private final HealthReport report;
    private final ClusterStatus status;
    private final ProblemIndex index;
    private final Display display;
    private final LongFunction<String> time;

    StatusScreen(Snapshot snapshot, Display display, ClockText clock) {
        this.snapshot = snapshot;
        this.display = display;
        report = snapshot.report();
        status = report.status();
        index = ProblemIndex.of(report.health());
        time = millis -> clock.brief(millis / 1000, report.nowMs() / 1000);
    }

    String text() {
        var topics = Topic.of(report.health(), index, snapshot.all()).stream()
                .map(topic -> new TopicText(topic, status.node(), time)).toList();
        var blocks = status.member() ? ofMember(topics) : List.of(ofOutsider(topics.getFirst()));
        return blocks.stream().filter(block -> !block.isEmpty()).map(block -> String.join("\n", block) + "\n")
                .collect(Collectors.joining("\n"));
    }

    /** A machine that is no member has no verdict on the cluster, and no tables. */
    private List<String> ofOutsider(TopicText why) {
        return entry(display.wrapped(0, 0, why.title() + "."), why.details());
    }

    private List<List<String>> ofMember(List<TopicText> topics) {
        boolean alarm = report.health().worst().compareTo(Severity.BUSY) < 0;
        var tables = new StatusTables(status, report.health(), index);
        var blocks = new ArrayList<List<String>>();
        blocks.add(headline(alarm ? topics.getFirst().title()
                : snapshot.single() ? place(status.services().getFirst()) : counts()));
        if (!snapshot.description().isEmpty()) {
            blocks.add(paragraph("{0}", Table.printable(snapshot.description())));
        }
        if (!snapshot.single()) {
            blocks.add(quorum());
            blocks.add(table(StatusTables.NODE_HEAD, tables.nodes()));
        }
        blocks.add(services(tables.services(snapshot.all() || snapshot.resources().isPresent())));
        snapshot.resources().filter(known -> snapshot.single() ? !known.all().isEmpty() : !status.services().isEmpty())
                .ifPresent(known -> blocks.add(
                known.all().isEmpty() ? paragraph("No resources are known on this node.")
                        : table(ResourceRows.HEAD, known.rows(status))));
        snapshot.fault().ifPresent(fault -> blocks.add(entry(
                heading("Latest incident, at {0}:", time.apply(fault.atMillis()) + ", " + age(fault)),
                new IncidentText(fault, status).paragraphs())));
        for (int at = 0; at < topics.size(); at++) {
            var text = topics.get(at);
            var first = text.topic().first();
            blocks.add(entry(alarm && at == 0 ? whatToDo(first.subject())
                    : HealthReport.heading(first, text.title(), display), text.details()));
        }
        blocks.add(snapshot.single() ? List.of() : idleAcceptances());
        return blocks;
    }

    /** It changes once a minute at most, since {@code --watch} prints each change. */
    private String age(LatestFault fault) {
        long millis = report.nowMs() - fault.atMillis();
        long minutes = Duration.ofMillis(millis).toMinutes();
        return minutes < 0 ? "by a clock that was ahead" : minutes == 0 ? "less than a minute ago"
                : (minutes == 1 ? "1 min" : EventText.time(millis)) + " ago";
    }

    private List<String> headline(String text) {
        String word = report.verdict(Display.PLAIN);
        var lines = new ArrayList<>(display.wrapped(0, INDENT, word + ": " + text));
        lines.set(0, report.verdict(display) + lines.getFirst().substring(word.length()));
        return lines;
    }

    private String place(ClusterStatus.Service service) {
        return ProblemKind.typed(service.name())
                + (status.is(service, ServiceState.STARTED) ? " runs" : " is " + status.wordFor(service))
                + (service.owner().isEmpty() ? "" : " on " + service.owner())
                + (service.sinceMs() > 0 ? " (since " + time.apply(service.sinceMs()) + ")" : "");
    }

    /** A service that is stopped by an order is not missing. */
    private String counts() {
        long members = status.nodes().stream().filter(ClusterStatus.Node::member).count();
        long stopped = status.services().stream()
                .filter(one -> status.is(one, ServiceState.DISABLED) && !status.isGivenUp(one)).count();
        String services = !status.servicesKnown() ? "services unknown" : status.services().isEmpty() ? "no services"
                : count(ServiceState.STARTED) + " of " + (status.services().size() - stopped) + " services";
        return members + " of " + status.nodes().size() + " nodes, " + services
                + (stopped > 0 ? ", " + stopped + " stopped" : "");
    }

    private long count(ServiceState state) {
        return status.services().stream().filter(one -> status.is(one, state)).count();
    }

    private List<String> quorum() {
        var quorum = status.quorum();
        String votes = quorum.votes() + " of " + allVotes() + " votes";
        if (!quorum.quorate() && quorum.votes() >= quorum.needed()) {
            return paragraph("Cluster {0} is not quorate here: this node counts {1}, but absent nodes may be running"
                    + " the cluster.", status.cluster(), votes);
        }
        if (!quorum.quorate()) {
            // Other nodes may be quorate without this one.
            return paragraph("Cluster {0} is not quorate here: this node counts {1} and needs {2}.",
                    status.cluster(), votes, Integer.toString(quorum.needed()));
        }
        var lines = new ArrayList<>(paragraph("Cluster {0} is quorate with {1}, at version {2} of cluster.conf.",
                status.cluster(), votes, Integer.toString(status.configVersion())));
        if (isPair() && status.nodes().stream().allMatch(node -> node.member() && !index.isSilent(node.name()))) {
            lines.addAll(paragraph("Either node can go on alone, once the other has left or is fenced."));
        }
        return lines;
    }

    /** Whether it is in two-node mode, which expects one vote of the two that there are. */
    private boolean isPair() {
        return status.nodes().size() == 2 && status.quorum().expected() == 1 && status.quorum().deviceVotes() <= 0;
    }

    /**
     * The votes that cmand expects, in which a vote that one node holds for another counts once. An override may expect
     * fewer than are present.
     */
    private int allVotes() {
        return isPair() ? status.nodes().stream().mapToInt(ClusterStatus.Node::votes).sum()
                : Math.max(status.quorum().expected(), status.quorum().votes());
    }

    private List<String> services(List<List<String>> rows) {
        if (!status.servicesKnown()) {
            return paragraph(status.quorum().quorate() ? "The services are not known on this node."
                    : "Without quorum, this node does not know where the services run.");
        }
        return rows.isEmpty() ? paragraph("There are no services; '`quorate service add`' adds one.")
                : table(StatusTables.SERVICE_HEAD, rows);
    }

    private List<String> whatToDo(String subject) {
        return heading(subject.isEmpty() ? "What to do:" : "What to do about {0}:", ProblemKind.typed(subject));
    }

    private List<String> heading(String pattern, String name) {
        return paragraph(pattern, name).stream().map(line -> display.painted(line, Paint.BOLD)).toList();
    }

    private List<String> entry(List<String> heading, List<Prose> paragraphs) {
        return Stream.concat(heading.stream(),
                paragraphs.stream().flatMap(one -> display.wrapped(INDENT, INDENT, one).stream())).toList();
    }

    /** The acceptances whose warnings have ended, or are found only by a prediction. */
    private List<String> idleAcceptances() {
        return status.evidence().accepted().stream()
                .filter(one -> report.health().problems().stream()
                        .noneMatch(problem -> problem.accepted() && one.covers(problem.kind(), problem.names())))
                .flatMap(one -> display.wrapped(0, INDENT, Prose.of("accepted: {0} until {1}: {2}",
                        (one.kind() + " " + one.names()).strip(), time.apply(one.untilMs()), one.reason())).stream())
                .toList();
    }

    private List<String> paragraph(String pattern, String... names) {
        return display.wrapped(0, 0, Prose.of(pattern, names));
    }

    /** The second column is the state. */
    private List<String> table(List<String> head, List<List<String>> rows) {
        return Table.lines(Stream.concat(Stream.of(head), rows.stream()).toList(), display,
                (column, cell) -> column != 1 || cell.equals(head.get(1)) ? cell : display.painted(cell,
                        GOOD.contains(cell) ? Paint.GREEN : BAD.contains(cell) ? Paint.RED : Paint.YELLOW));
    }
}
