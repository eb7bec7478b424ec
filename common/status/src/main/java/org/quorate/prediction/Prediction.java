package org.quorate.prediction;

import java.util.List;
import org.quorate.votes.PredictionVotes;

/**
 * The cluster after one scenario.
 *
 * @param verdict  {@code ok}, {@code warning}, {@code critical} or {@code unknown}
 * @param unfenced the failed nodes that nothing would fence
 * @param services in the order of their names
 * @param notes    texts of {@link Remark}
 */
public record Prediction(Scenario scenario, String verdict, PredictionVotes votes, List<Unfenced> unfenced,
        List<Outcome> services, List<String> notes) {
    /** The verdict when the outcome cannot be told. */
    public static final String UNKNOWN = "unknown";
    /** The verdicts, each at the index of its exit status as a Nagios plugin. */
    public static final List<String> VERDICTS = List.of("ok", "warning", "critical", UNKNOWN);

    /** A node that waits for a person; the reason is the text of a {@link Remark}. */
    public record Unfenced(String node, String reason) {}

    /** Whether the fate of some service cannot be told, while nothing is certain to go down. */
    public boolean undecided() {
        return verdict.equals(UNKNOWN);
    }

    /** A prediction with the verdict that follows from its parts. */
    public static Prediction of(Scenario scenario, PredictionVotes votes, List<Unfenced> unfenced,
            List<Outcome> services,
            List<Remark> notes) {
        String verdict = "ok";
        if (!votes.quorate() || services.stream().anyMatch(Outcome::goesDown)) {
            verdict = "critical";
        } else if (notes.contains(Remark.NO_RGMANAGER) || services.stream().anyMatch(one -> one.is(Fate.UNKNOWN))) {
            verdict = UNKNOWN;
        } else if (!unfenced.isEmpty() || services.stream().anyMatch(one -> one.is(Fate.DOWN))) {
            verdict = "warning";
        }
        return new Prediction(scenario, verdict, votes, unfenced, services, notes.stream().map(Remark::text).toList());
    }
}
