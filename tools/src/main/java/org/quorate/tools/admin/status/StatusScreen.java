package org.quorate.tools.admin.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.health.ClusterStatus;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;

/**
 * A report as {@code quorate status} prints it. It needs no picocli, whose start would take longer than all else.
 *
 * @param all whether services that simply run are listed even if there are many
 * @param resources empty unless they are asked for
 */
record StatusScreen(HealthReport report, boolean all, boolean colour, Optional<ResourceRows> resources) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(2);
    private static final int MOST_SERVICES = 20;
    private static final List<String> GOOD = List.of("member", "started", "primary", "replica", "promoted");
    private static final List<String> BAD = List.of("lost", "failed", "stopped", "unknown", "given-up");

    StatusScreen(HealthReport report, boolean all, boolean colour) {
        this(report, all, colour, Optional.empty());
    }

    /** The state now. The launcher says whether standard output is a terminal. */
    public static StatusScreen read(Paths paths, boolean all, boolean full) {
        return new StatusScreen(HealthReport.ofPresent(paths, DAEMON_LIMIT, System.currentTimeMillis()), all || full,
                isTerminal() && System.getenv().getOrDefault("NO_COLOR", "").isEmpty(),
                full ? Optional.of(ResourceRows.read(paths)) : Optional.empty());
    }

    static boolean isTerminal() {
        return System.getProperty("quorate.terminal") != null && !"dumb".equals(System.getenv("TERM"));
    }

    /** 0 on a member, whatever the verdict, and otherwise 1. */
    public int exitStatus() {
        return report.status().member() ? 0 : 1;
    }

    /** The screen. */
    public String text() {
        var status = report.status();
        var lines = new ArrayList<>(verdict());
        if (status.member()) {
            var quorum = status.quorum();
            lines.add("");
            lines.add("Cluster " + status.cluster() + " is " + (quorum.quorate() ? "quorate" : "not quorate") + " with "
                    + quorum.votes() + " of " + allVotes() + " votes, at version " + status.configVersion()
                    + " of cluster.conf.");
            lines.addAll(table(List.of("Node", "State", "Notes"), status.nodes().stream().map(this::row).toList()));
            lines.addAll(services());
            resources.filter(_ -> !status.services().isEmpty()).ifPresent(known -> lines.addAll(known.all().isEmpty()
                    ? List.of("", "No resources are known on this node.")
                    : table(ResourceRows.HEAD, known.rows(status))));
        }
        return String.join("\n", lines) + "\n";
    }

    /**
     * The votes that cmand expects, in which a vote that one node holds for another counts once. Two-node mode expects
     * one vote of the two that there are, and an override may expect fewer than are present.
     */
    private int allVotes() {
        var quorum = report.status().quorum();
        var nodes = report.status().nodes();
        return nodes.size() == 2 && quorum.expected() == 1 && quorum.deviceVotes() <= 0
                ? nodes.stream().mapToInt(ClusterStatus.Node::votes).sum()
                : Math.max(quorum.expected(), quorum.votes());
    }

    private List<String> verdict() {
        var worst = report.health().worst();
        var lines = new ArrayList<>(report.text(false).lines().toList());
        if (worst == Severity.NOTICE) {
            lines.set(0, "OK: no problem now; 'quorate check' also predicts the failure of each node");
        }
        lines.addAll(idleAcceptances());
        int colon = lines.getFirst().indexOf(':');
        lines.set(0, painted(lines.getFirst().substring(0, colon), switch (worst) {
            case NOTICE, BUSY -> Paint.GREEN;
            case WARNING -> Paint.YELLOW;
            case CRITICAL, UNKNOWN -> Paint.RED;
        }) + lines.getFirst().substring(colon));
        return lines;
    }

    /** The acceptances whose warnings have ended, or are found only by a prediction. */
    private List<String> idleAcceptances() {
        return report.status().evidence().accepted().stream()
                .filter(one -> report.health().problems().stream()
                        .noneMatch(problem -> problem.accepted() && one.covers(problem.kind(), problem.names())))
                .map(one -> Table.printable("accepted: " + one.kind() + " " + one.names() + " until "
                        + Instant.ofEpochMilli(one.untilMs()) + ": " + one.reason())).toList();
    }

    private List<String> row(ClusterStatus.Node node) {
        boolean self = node.name().equals(report.status().node());
        // Only the local rgmanager knows of the others.
        boolean unmanaged = node.member() && !node.rgmanager()
                && (self || report.status().servicesKnown());
        return List.of(node.name(), node.state(), notes(self ? "this node" : "",
                node.maintenance() ? "drained" : "", report.status().isHandsOff(node.name()) ? "paused" : "",
                unmanaged ? "no rgmanager" : ""));
    }

    private List<String> services() {
        var status = report.status();
        var removed = found(ProblemKind.SERVICE_ABANDONED)
                .map(one -> List.of(Names.shortName(one.subject()), "removed", one.node(), "may still run")).toList();
        if (!status.servicesKnown() || status.services().isEmpty() && removed.isEmpty()) {
            return List.of("", status.servicesKnown() ? "There are no services; 'quorate service add' adds one."
                    : "The services are not known on this node.");
        }
        var instances = status.instances().stream().collect(Collectors.groupingBy(ClusterStatus.Instance::service));
        boolean folds = !all && status.services().size() > MOST_SERVICES;
        var rows = new ArrayList<List<String>>();
        var folded = new TreeMap<String, Integer>();
        for (var service : status.services()) {
            var row = row(service);
            if (folds && status.is(service, ServiceState.STARTED) && row.getLast().isEmpty()
                    && !instances.containsKey(service.name())) {
                folded.merge(service.owner(), 1, Integer::sum);
            } else {
                rows.add(row);
                instances.getOrDefault(service.name(), List.of()).forEach(one -> rows.add(row(one)));
            }
        }
        rows.addAll(removed);
        folded.forEach((node, count) -> rows.add(List.of(count + " more", "started", node, "--all lists them")));
        return table(List.of("Service", "State", "Node", "Notes"), rows);
    }

    private List<String> row(ClusterStatus.Service service) {
        return List.of(Names.shortName(service.name()), report.status().stateOf(service), service.owner(),
                notes(service.frozen() ? "paused" : "", service.partial() ? "partly failed" : "",
                        service.restarts() > 0 ? "restarts: " + service.restarts() : "", orders(service)));
    }

    private String orders(ClusterStatus.Service service) {
        return Stream.of(found(ProblemKind.RESOURCE_PAUSED, service).map(one -> one.resource() + " paused"),
                        found(ProblemKind.UPDATE_PENDING, service).limit(1).map(_ -> "update pending"),
                        found(ProblemKind.SERVICE_BANNED, service).map(ban -> "banned from " + ban.node()
                                + (endOf(ban).isEmpty() ? "" : " until " + endOf(ban))))
                .flatMap(some -> some).collect(Collectors.joining(", "));
    }

    private Stream<HealthProblem> found(ProblemKind kind) {
        String text = kind.text();
        return report.health().problems().stream().filter(one -> one.kind().equals(text));
    }

    private Stream<HealthProblem> found(ProblemKind kind, ClusterStatus.Service service) {
        return found(kind).filter(one -> one.subject().equals(service.name()));
    }

    private static String endOf(HealthProblem ban) {
        return ban.related().stream().findFirst().orElse("");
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

    /** The second column is the state. */
    private List<String> table(List<String> head, List<List<String>> rows) {
        var lines = Table.lines(Stream.concat(Stream.of(head), rows.stream()).toList());
        int column = lines.getFirst().indexOf(head.get(1));
        var table = new ArrayList<>(List.of("", lines.getFirst()));
        for (int at = 0; at < rows.size(); at++) {
            String line = lines.get(at + 1);
            String state = rows.get(at).get(1);
            table.add(line.substring(0, column) + painted(state, GOOD.contains(state) ? Paint.GREEN
                    : BAD.contains(state) ? Paint.RED : Paint.YELLOW) + line.substring(column + state.length()));
        }
        return table;
    }

    private enum Paint {
        RED(31),
        GREEN(32),
        YELLOW(33);

        private final int code;

        Paint(int code) {
            this.code = code;
        }
    }

    private String painted(String word, Paint paint) {
        return colour ? "\033[" + paint.code + "m" + word + "\033[0m" : word;
    }

    /** The report as JSON, for programs. */
    public String json() {
        var status = report.status();
        var quorum = status.quorum();
        var document = new LinkedHashMap<>(JsonText.object("name", status.cluster(), "node", status.node(),
                "verdict", report.health().verdict(), "configVersion", status.configVersion(),
                "quorum", JsonText.object("quorate", quorum.quorate(), "votes", quorum.votes(),
                        "needed", quorum.needed(), "expected", quorum.expected()),
                "problems", report.health().problems().stream().map(one -> JsonText.object("kind", one.kind(),
                        "severity", one.severity(), "subject", one.subject(), "title", one.title(),
                        "cause", one.cause(), "remedy", one.remedy(), "command", one.command())).toList(),
                "nodes", status.nodes().stream().map(one -> JsonText.object("name", one.name(), "state", one.state(),
                        "rgmanager", one.rgmanager(), "drained", one.maintenance(),
                        "paused", status.isHandsOff(one.name()))).toList(),
                "servicesKnown", status.servicesKnown(), "startsLocked", status.locked(),
                "accepted", status.evidence().accepted().stream().map(one -> JsonText.object("kind", one.kind(),
                        "names", one.names(), "untilMs", one.untilMs(), "reason", one.reason())).toList(),
                "services", status.services().stream().map(one -> JsonText.object("name", one.name(),
                        "state", status.stateOf(one), "node", one.owner(), "paused", one.frozen(),
                        "partial", one.partial(), "restarts", one.restarts(), "sinceMs", one.sinceMs(),
                        "pausedResources",
                        found(ProblemKind.RESOURCE_PAUSED, one).map(HealthProblem::resource).toList(),
                        "updatePending", found(ProblemKind.UPDATE_PENDING, one).findAny().isPresent(),
                        "bans", found(ProblemKind.SERVICE_BANNED, one)
                                .map(ban -> JsonText.object("node", ban.node(), "until", endOf(ban))).toList()))
                        .toList(),
                "instances", status.instances().stream().map(one -> JsonText.object("service", one.service(),
                        "node", one.node(), "state", one.state(), "role", one.role(),
                        "canTakeOver", one.canTakeOver(), "lagBytes", one.lagBytes(), "note", one.note())).toList()));
        resources.ifPresent(known -> document.put("resources", known.json(status)));
        return JsonText.of(document);
    }
}
