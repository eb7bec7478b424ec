package org.quorate.tools.admin.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.event.ClusterEvent.FenceTried;
import org.quorate.event.EventKinds;
import org.quorate.event.EventText;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Outage;
import org.quorate.event.loss.Basis;
import org.quorate.event.loss.Cause;
import org.quorate.event.loss.NodeLoss;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;
import org.quorate.tools.cli.JsonText;

/**
 * The answer of {@code quorate node why}, for a person and for a script.
 *
 * @param loss    empty if the record has none
 * @param earlier the latest real loss, if the node has left in order since
 * @param notes   the records that are missing
 */
record LossReport(String node, Optional<NodeLoss> loss, Optional<NodeLoss> earlier, List<String> notes) {
    private static final int MOST_EVIDENCE = 30;
    private static final int MOST_OUTAGES = 20;

    static LossReport of(History history, String node) {
        var loss = NodeLoss.latest(history, node);
        return new LossReport(node, loss, loss.filter(one -> one.basis() == Basis.LEFT)
                .flatMap(_ -> history.latestLoss(node)).map(incident -> NodeLoss.of(incident, node)),
                history.sources().stream().filter(one -> !one.problem().isEmpty())
                        .map(one -> "The record of " + one.node() + " is "
                                + (one.fromMillis() == 0 ? "missing: " : "incomplete: ") + one.problem()).toList());
    }

    String text(Display display, ClockText clock) {
        var lines = new ArrayList<String>();
        if (loss.isEmpty()) {
            lines.addAll(display.wrapped(0, 0, noLoss()));
        } else {
            describe(loss.get(), display, clock, lines);
        }
        earlier.ifPresent(one -> {
            lines.add("");
            lines.addAll(display.wrapped(0, 0, "Before that, " + headline(one, clock) + " " + reasoning(one)));
        });
        if (!notes.isEmpty()) {
            lines.add("");
            notes.forEach(note -> lines.addAll(display.wrapped(0, 2, note)));
        }
        return String.join("\n", lines) + "\n";
    }

    private String noLoss() {
        return "The record has no loss of " + node + ".";
    }

    private static void describe(NodeLoss loss, Display display, ClockText clock, List<String> lines) {
        lines.addAll(display.wrapped(0, 0, headline(loss, clock)));
        lines.addAll(display.wrapped(0, 0, reasoning(loss)));
        int width = loss.evidence().stream().mapToInt(one -> witness(one).length()).max().orElse(0);
        section("Evidence", loss.evidence().stream().map(one -> timeOfDay(one.atMillis(), clock) + "  " + witness(one)
                + " ".repeat(width - witness(one).length() + 2) + words(one, loss)).toList(), MOST_EVIDENCE,
                display, lines);
        section("Outages", loss.outages().stream().map(LossReport::outage).toList(), MOST_OUTAGES, display, lines);
        if (loss.cause().leavesServicesRunning() && loss.outages().stream().anyMatch(Outage::isOver)) {
            lines.addAll(display.wrapped(2, 2, "These times are upper bounds: " + loss.node()
                    + " may have served its clients after it was last heard."));
        }
        section("What to do", advice(loss), Integer.MAX_VALUE, display, lines);
    }

    private static String words(HistoryEvent one, NodeLoss loss) {
        return EventText.of(loss.back() && one.event() instanceof FenceTried run ? run.inRetrospect() : one.event());
    }

    private static void section(String title, List<String> rows, int most, Display display, List<String> lines) {
        if (!rows.isEmpty()) {
            lines.add("");
            lines.add(display.painted(title, Display.Paint.BOLD));
            rows.stream().limit(most).forEach(row -> lines.addAll(display.wrapped(2, 4, row)));
        }
        if (rows.size() > most) {
            lines.add("  and " + (rows.size() - most) + " more; --json has all");
        }
    }

    private static String headline(NodeLoss loss, ClockText clock) {
        return loss.headline() + " at " + clock.numeric(loss.atMillis() / 1000)
                + (loss.back() ? ", and is back." : ", and is not back.");
    }

    private static String reasoning(NodeLoss loss) {
        var possible = loss.basis().possible();
        String words = possible.stream().map(Cause::word).collect(Collectors.joining(", "));
        return "Cause: " + loss.cause().word() + (possible.isEmpty() ? ""
                : loss.cause() == Cause.UNKNOWN ? "; possible are " + words : ", or else " + words) + ". "
                + loss.basis().text();
    }

    private static String timeOfDay(long millis, ClockText clock) {
        String time = clock.numeric(millis / 1000);
        return time.substring(time.indexOf(' ') + 1);
    }

    private static String witness(HistoryEvent one) {
        return one.nodes().getFirst();
    }

    private static String outage(Outage one) {
        return EventText.service(one.service()) + (one.isOver()
                ? " was down for " + EventText.time(one.millis()) + ", and started on " + one.to()
                : " has not started again");
    }

    private static List<String> advice(NodeLoss loss) {
        return loss.advice().stream().map(one -> one.text(loss.node())).toList();
    }

    String json() {
        return JsonText.of(loss.map(this::json).orElseGet(() -> JsonText.object("node", node, "lost", false,
                "cause", Cause.UNKNOWN.word(), "possible", List.of(), "text", noLoss(), "atMs", 0, "back", false,
                "incident", "", "evidence", List.of(), "outages", List.of(), "advice", List.of(), "notes", notes)));
    }

    private Object json(NodeLoss found) {
        return JsonText.object("node", node, "lost", true, "cause", found.cause().word(),
                "possible", found.basis().possible().stream().map(Cause::word).toList(),
                "text", found.headline() + ". " + found.basis().text(), "atMs", found.atMillis(), "back", found.back(),
                "incident", found.incident(),
                "evidence", found.evidence().stream().map(one -> JsonText.object("atMs", one.atMillis(),
                        "nodes", one.nodes(), "text", words(one, found), "kind", EventKinds.nameOf(one.event()),
                        "values", EventKinds.valuesOf(one.event()))).toList(),
                "outages", found.outages().stream().map(one -> JsonText.object("service", one.service(),
                        "from", one.from(), "to", one.to(), "beganMs", one.beganMillis(),
                        "endedMs", one.endedMillis())).toList(),
                "advice", advice(found), "notes", notes);
    }
}
