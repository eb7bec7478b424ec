package org.quorate.tools.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.wire.Cbor;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.dataformat.cbor.CBORFactory;

/** A prediction, as text and as JSON. */
public record PredictionReport(Prediction prediction) {
    private static final int MOST_NAMES = 3;

    private record Failure(String verdict, String error) {}

    /** The exit status by Nagios's rules. */
    public int exitStatus() {
        return Prediction.VERDICTS.indexOf(prediction.verdict());
    }

    /** The output if there is no prediction. */
    public static String failure(String why, boolean json) {
        String line = why.lines().findFirst().orElse("");
        return json ? jsonOf(new Failure("unknown", line)) : forNagios("UNKNOWN: " + line);
    }

    /** The first line stands alone. Services that simply stay, or are disabled, are listed only with {@code all}. */
    public String text(boolean all) {
        var votes = prediction.votes();
        var lines = new ArrayList<String>();
        lines.add(prediction.verdict().toUpperCase(Locale.ROOT) + ": " + supposition() + ", " + summary());
        lines.add("Quorum " + (votes.quorate() ? "holds" : "is lost") + ". Votes: " + votes.present() + " present, "
                + votes.needed() + " needed.");
        prediction.unfenced().forEach(one -> lines.add(one.node() + " is not fenced. " + one.reason()));
        prediction.services().stream().filter(one -> all || one.runsUnattended()
                        || !one.is(Fate.STAYS) && !one.is(Fate.DISABLED))
                .sorted(Comparator.comparing(one -> !one.goesDown())).forEach(one -> {
                    lines.add(line(one));
                    if (!one.detail().isEmpty()) {
                        lines.add("    " + one.detail());
                    }
                });
        prediction.notes().forEach(note -> lines.add("Note: " + note));
        return lines.stream().map(PredictionReport::forNagios).collect(Collectors.joining("\n"));
    }

    /** What becomes of a service, and why. */
    public static String line(Outcome outcome) {
        return line(outcome, fate(outcome));
    }

    /** The same with other words for its fate. */
    public static String line(Outcome outcome, String fate) {
        return (outcome.service() + " " + fate + (outcome.instances().isEmpty() ? ""
                : "; instances on " + String.join(", ", outcome.instances())) + ". "
                + Remark.forQuorate(outcome.reason())).strip();
    }

    /** To Nagios, a bar begins the performance data. */
    private static String forNagios(String line) {
        return line.replaceAll("[\\p{Cntrl}|]", " ");
    }

    private String supposition() {
        var lost = new ArrayList<>(prediction.scenario().nodes());
        if (prediction.scenario().disk()) {
            lost.add("the quorum disk");
        }
        return lost.isEmpty() ? "if nothing fails" : "without " + String.join(" and ", lost);
    }

    private String summary() {
        if (!prediction.votes().quorate()) {
            var unattended = services(Outcome::runsUnattended);
            return unattended.isEmpty() ? "quorum is lost and all services stop"
                    : "quorum is lost" + named("going down", services(Outcome::goesDown))
                            + named("running on paused nodes", unattended);
        }
        if (prediction.notes().contains(Remark.NO_RGMANAGER.text())) {
            return "quorum holds; the services are unknown";
        }
        return "quorum holds" + named("going down", services(Outcome::goesDown))
                + named("unknown", services(one -> one.is(Fate.UNKNOWN)))
                + named("not fenced", prediction.unfenced().stream().map(Prediction.Unfenced::node).toList())
                + named("not recovered", services(one -> one.is(Fate.DOWN)))
                + "; services moving: " + services(one -> one.is(Fate.MOVES)).size()
                + ", staying: " + services(one -> one.is(Fate.STAYS)).size();
    }

    private List<String> services(Predicate<Outcome> which) {
        return prediction.services().stream().filter(which).map(Outcome::service).toList();
    }

    private static String named(String label, List<String> names) {
        return names.isEmpty() ? "" : "; " + label + ": " + String.join(", ", names.stream().limit(MOST_NAMES).toList())
                + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
    }

    private static String fate(Outcome outcome) {
        String to = String.join(" or ", outcome.to());
        return switch (Fate.valueOf(outcome.fate().toUpperCase(Locale.ROOT))) {
            case STAYS -> to.isEmpty() ? "keeps running" : "stays on " + to;
            case MOVES -> "moves from " + outcome.from() + " to " + to;
            case STARTS -> to.isEmpty() ? "starts" : "starts on " + to;
            case STOPS -> to.isEmpty() ? "goes down" : "goes down, or runs on " + to;
            case WAITS -> "waits";
            case DOWN -> "is not recovered";
            case DISABLED -> "stays stopped";
            case UNKNOWN -> "is unknown" + (to.isEmpty() ? "" : "; the built-in rules choose " + to);
        };
    }

    /** The prediction, as in the HTTP API. */
    public String json() {
        return jsonOf(prediction);
    }

    /** By way of the wire format, since commands have no data binding. */
    private static String jsonOf(Record value) {
        var text = new StringWriter();
        try (var in = new CBORFactory().createParser(ObjectReadContext.empty(), Cbor.write(value));
                var out = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            in.nextToken();
            out.copyCurrentStructure(in);
        }
        return text.toString();
    }
}
