package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;

/**
 * A change that has been predicted, and not begun.
 *
 * @param changes whether the cluster is another afterwards
 * @param settles whether the local rgmanager can be asked afterwards if the cluster has settled
 */
public record PlannedChange(Effect effect, boolean changes, boolean settles, Action action) {
    /** Carries a change out. */
    @FunctionalInterface
    public interface Action {
        /** Does it, and prints each step that it has taken. */
        void run(PrintWriter progress) throws IOException, InterruptedException;
    }

    /** A change after which the command waits for the services. */
    public static PlannedChange of(Effect effect, Action action) {
        return new PlannedChange(effect, true, true, action);
    }

    /** The cluster is as it was asked to be. */
    public static PlannedChange none(String why) {
        return new PlannedChange(Effect.NONE.noting(why), false, false, _ -> { });
    }

    /** This, and then the other. */
    public PlannedChange then(PlannedChange next) {
        return new PlannedChange(effect.and(next.effect), changes || next.changes, settles || next.settles,
                progress -> {
                    action.run(progress);
                    next.action.run(progress);
                });
    }

    /** The same with another prediction. */
    public PlannedChange with(Effect other) {
        return new PlannedChange(other, changes, settles, action);
    }
}
