package org.quorate.tools.admin.check;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.event.ClusterEvent.ConfigChanged;
import org.quorate.event.incident.History;
import org.quorate.event.read.HistoryReader;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;
import org.quorate.system.Paths;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.PastWalks;

/**
 * A node that a patch has left drained, because a step there has failed or was cut short.
 *
 * @param soft whether the drain is the patch's own
 */
record UnfitNode(String name, long sinceMs, String cause, boolean soft) {
    private static final Duration RECORD_LIMIT = Duration.ofSeconds(1);
    private static final String BECAUSE = "it may be unfit, because its patch ";

    /** Gives the drain that the last patch has left its cause. Only root can read that patch's journal. */
    static Health explainDrain(Health health, Paths paths) {
        if (health.problems().stream().noneMatch(one -> one.is(ProblemKind.MAINTENANCE))) {
            return health;
        }
        var past = new PastWalks(paths);
        return past.ids().stream().findFirst().flatMap(past::find).flatMap(UnfitNode::in)
                .filter(node -> health.problems().stream().anyMatch(node::isDrain))
                .map(node -> node.explain(health, node.history(paths))).orElse(health);
    }

    static Optional<UnfitNode> in(Journal journal) {
        var drained = journal.drained().filter(_ -> journal.cleansUp() && journal.mode().patches());
        return journal.indexes().filter(index -> drained.filter(journal.step(index).node()::equals).isPresent()
                        || journal.step(index).patches() && journal.beginning(index).isPresent())
                .filter(index -> journal.has(index, Outcome.FAILED) || journal.has(index, Outcome.STOPPED)).findFirst()
                .map(index -> {
                    var end = journal.ending(index).orElseThrow();
                    return new UnfitNode(journal.step(index).node(), end.atMs(), BECAUSE
                            + (end.outcome() == Outcome.FAILED ? "has failed" : "was aborted")
                            + (end.detail().isEmpty() ? "" : ": " + end.detail()), drained.isPresent());
                }).or(() -> drained.map(node ->
                        new UnfitNode(node, journal.overMs(), BECAUSE + "has not finished", true)));
    }

    /** If the node has been resumed since, its present drain has another reason. */
    Health explain(Health health, History since) {
        boolean resumed = since.events().stream().anyMatch(one -> one.event() instanceof ConfigChanged change
                && change.drained() != null && !change.drained().contains(name));
        return resumed ? health
                : new Health(health.problems().stream().map(one -> isDrain(one) ? explain(one) : one).toList());
    }

    private HealthProblem explain(HealthProblem drain) {
        return (soft ? drain.advised(Remedy.RESUME_WHEN_FIT) : drain).because(cause);
    }

    private boolean isDrain(HealthProblem problem) {
        return problem.is(ProblemKind.MAINTENANCE) && problem.subject().equals(name)
                && !problem.isAdvised(Remedy.AWAIT_WALK);
    }

    private History history(Paths paths) {
        try {
            return new HistoryReader(paths, "quorate").since(sinceMs, RECORD_LIMIT);
        } catch (IOException noRecord) {
            return History.NONE;
        }
    }
}
