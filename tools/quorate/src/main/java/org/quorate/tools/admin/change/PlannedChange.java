package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.tools.admin.remote.NodeShell;

/**
 * A change that has been predicted, and not begun.
 *
 * @param changes whether the cluster is another afterwards
 * @param settles whether the local rgmanager can be asked afterwards if the cluster has settled
 * @param undo    empty if no single command takes it back
 * @param goal    of a change that starts, moves or stops one service
 */
public record PlannedChange(Effect effect, boolean changes, boolean settles, Action action, Optional<Undo> undo,
        Goal goal) {
    /** What is to become of a service. A cluster also settles otherwise, after a failure or a colleague's order. */
    @FunctionalInterface
    public interface Goal {
        /** That of any other change. */
        Goal NONE = Optional::empty;

        /** The service as it is now; empty if that is not known. */
        Optional<Whereabouts> look();
    }

    /**
     * A service, compared with its goal.
     *
     * @param untouched whether it is as it was before the change
     * @param overtaken whether it ran before and is disabled now, so that no move takes it back
     * @param words     such as "service:web runs on node3"
     */
    public record Whereabouts(boolean arrived, boolean untouched, boolean overtaken, String words) {}

    /** Carries a change out. */
    @FunctionalInterface
    public interface Action {
        /** Does it, and prints each step that it has taken. */
        void run(PrintWriter progress) throws IOException, InterruptedException;
    }

    /**
     * The way back.
     *
     * @param words the command, without {@code quorate}
     * @param afterFailure whether it works once an agent has failed; nothing starts a service that has failed to stop
     */
    public record Undo(List<String> words, ChangeOptions.Planner planner, boolean afterFailure) {
        /** Whether it brings an earlier cluster.conf back. */
        boolean isRollback() {
            return words.getFirst().equals("config");
        }

        /** As an administrator types it. */
        String command() {
            return "quorate " + words.stream().map(word -> word.matches("[\\w.:@-]+") ? word : NodeShell.quoted(word))
                    .collect(Collectors.joining(" "));
        }
    }

    /** A change without a goal. */
    public PlannedChange(Effect effect, boolean changes, boolean settles, Action action, Optional<Undo> undo) {
        this(effect, changes, settles, action, undo, Goal.NONE);
    }

    /** A change without a way back. */
    public PlannedChange(Effect effect, boolean changes, boolean settles, Action action) {
        this(effect, changes, settles, action, Optional.empty());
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
                }, changes && next.changes ? Optional.empty() : undo.or(next::undo),
                next.changes ? Goal.NONE : goal);
    }

    /** The same with another prediction. */
    public PlannedChange with(Effect other) {
        return new PlannedChange(other, changes, settles, action, undo, goal);
    }

    /** The same with a goal. */
    public PlannedChange aimingAt(Goal place) {
        return new PlannedChange(effect, changes, settles, action, undo, place);
    }

    /** The same with a way back. */
    public PlannedChange undoneBy(ChangeOptions.Planner planner, String... words) {
        return new PlannedChange(effect, changes, settles, action,
                Optional.of(new Undo(List.of(words), planner, true)), goal);
    }
}
