package org.quorate.qdisk.core;

import java.util.List;
import java.util.stream.IntStream;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.time.Moment;

/** The schedule and results of the heuristics. Each runs on its own, so a slow one delays no other. */
final class Heuristics {
    /** In the order of cluster.conf; the arrays have the same order. */
    private final List<QuorumDiskConfig.Heuristic> heuristics;
    /** For each heuristic, the failures that it takes to go down; 0 while it is down, as it is at first. */
    private final int[] credit;
    /** For each heuristic, whether a run has ended. */
    private final boolean[] known;
    /** For each heuristic, the start of its latest run. */
    private final Moment[] started;

    Heuristics(List<QuorumDiskConfig.Heuristic> heuristics) {
        this.heuristics = heuristics;
        credit = new int[heuristics.size()];
        known = new boolean[heuristics.size()];
        started = new Moment[heuristics.size()];
    }

    void runAll(Moment now, List<QdiskEffect> effects) {
        for (int index = 0; index < heuristics.size(); index++) {
            run(index, now, effects);
        }
    }

    void run(int index, Moment now, List<QdiskEffect> effects) {
        started[index] = now;
        effects.add(new QdiskEffect.RunHeuristic(index, heuristics.get(index)));
    }

    void ended(QdiskEvent.HeuristicEnded run, Moment now, List<QdiskEffect> effects) {
        int index = run.index();
        var heuristic = heuristics.get(index);
        boolean wasUp = credit[index] > 0;
        // A long failure counts for every interval it took, or a hanging test would go down later than a failing one.
        int failures = (int) Math.max(1, started[index].until(now).toMillis() / heuristic.interval().toMillis());
        credit[index] = run.success() ? heuristic.tko() : Math.max(0, credit[index] - failures);
        if (run.success() && !wasUp) {
            effects.add(new QdiskEffect.Log("Heuristic: '" + heuristic.name() + "' UP"));
        } else if (credit[index] == 0 && (wasUp || !known[index])) {
            effects.add(new QdiskEffect.Warn("Heuristic: '" + heuristic.name() + "' DOWN: " + run.outcome()));
        }
        known[index] = true;
        var next = started[index].plus(heuristic.interval());
        effects.add(new QdiskEffect.WakeAt(next.isBefore(now) ? now : next, new QdiskEvent.HeuristicDue(index)));
    }

    int score() {
        return heuristics.isEmpty() ? 1
                : IntStream.range(0, credit.length).filter(i -> credit[i] > 0).map(i -> heuristics.get(i).score())
                        .sum();
    }
}
