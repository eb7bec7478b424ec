package org.quorate.tools.pacemaker;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Question;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.pacemaker.service.Expectation;
import org.quorate.tools.prediction.PredictionReport;

/**
 * The end of an import: what its result does with all nodes up, and when each one fails. The daemons' own cores predict
 * that. This class only marks the services that Pacemaker would run instead.
 *
 * @param withoutMajority whether Pacemaker needed no majority of the nodes
 */
record Failovers(List<String> nodes, boolean withoutMajority, Expectation expectation) {
    private static final String BLAME = "Pacemaker would run it.";

    /** Prints the predictions for a cluster.conf, and returns whether the import may leave a service down. */
    boolean print(byte[] result, Import.Predictor predictor, Consumer<String> out) {
        if (nodes.isEmpty()) {
            return false;
        }
        Stream<List<String>> failures = nodes.size() > 1 ? nodes.stream().map(List::of) : Stream.empty();
        List<Scenario> scenarios = Stream.concat(Stream.of(List.<String>of()), failures)
                .map(failed -> new Scenario(failed, false, false)).toList();
        var lost = new TreeSet<String>();
        try {
            List<Prediction> all = predictor.ask(new Question(scenarios, result, true, false)).predictions();
            all.forEach(prediction -> lost.addAll(print(prediction, all.getFirst(), out)));
        } catch (IOException failed) {
            out.accept("The failovers are NOT CHECKED: " + Errno.inWords(failed) + ". Run 'quorate check --offline"
                    + " --draft FILE --if-down NODE' for each node.");
            return true;
        }
        if (!lost.isEmpty()) {
            out.accept("Because of the import, these services would stay down: " + String.join(", ", lost));
        }
        return !lost.isEmpty();
    }

    private List<String> print(Prediction prediction, Prediction allUp, Consumer<String> out) {
        List<String> failed = prediction.scenario().nodes();
        Set<String> crowded = prediction.services().stream()
                .filter(one -> one.reason().equals(Remark.NO_NODE.text()) || one.reason().equals(Remark.RACE.text())
                        || one.reason().equals(Remark.NO_PRIMARY.text()))
                .map(Outcome::service).collect(Collectors.toSet());
        Set<String> expected = prediction.votes().quorate() || withoutMajority
                ? expectation.running(failed, crowded::contains) : Set.of();
        Predicate<Outcome> isLost = one -> expected.contains(one.service())
                && (one.goesDown() || one.is(Fate.DOWN) || one.is(Fate.DISABLED));
        String heading = failed.isEmpty() ? "With all nodes up" : "If " + failed.getFirst() + " fails";
        List<String> lost = prediction.services().stream().filter(isLost).map(Outcome::service).toList();
        if (!prediction.votes().quorate()) {
            out.accept(heading + ", quorum is lost and all services stop."
                    + (lost.isEmpty() ? "" : " Pacemaker would go on."));
            return lost;
        }
        Map<String, Outcome> before = allUp.services().stream()
                .collect(Collectors.toMap(Outcome::service, Function.identity()));
        List<Outcome> shown = prediction.services().stream()
                .filter(one -> failed.isEmpty() || changes(before.get(one.service()), one)
                        || isLost.test(one) && !one.is(Fate.DISABLED)).toList();
        boolean nothing = shown.isEmpty() && prediction.unfenced().isEmpty();
        out.accept(heading + (nothing ? ", no service moves or stops." : ":"));
        prediction.unfenced().forEach(one -> out.accept("  " + one.node() + " is not fenced. " + one.reason()));
        for (Outcome outcome : shown) {
            out.accept("  " + line(outcome, failed.isEmpty()) + (isLost.test(outcome) ? " " + BLAME : ""));
            if (!outcome.detail().isEmpty()) {
                out.accept("      " + outcome.detail());
            }
        }
        return lost;
    }

    /** The loss of the failed node's instance alone is no change worth a line. */
    private static boolean changes(Outcome before, Outcome after) {
        return !after.fate().equals(before.fate()) || !before.instances().containsAll(after.instances());
    }

    /** The words for a failure do not fit a cluster that has just started. */
    private static String line(Outcome outcome, boolean allUp) {
        if (allUp && (outcome.is(Fate.STAYS) || outcome.is(Fate.DOWN))) {
            return PredictionReport.line(outcome, outcome.is(Fate.DOWN) ? "does not start"
                    : outcome.to().isEmpty() ? "runs" : "runs on " + String.join(" or ", outcome.to()));
        }
        return PredictionReport.line(outcome);
    }
}
