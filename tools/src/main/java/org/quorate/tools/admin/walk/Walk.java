package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Takes the steps of a journal in turn. After a failure, it takes only those that restore what it has changed.
 *
 * @param self the node on which the command runs
 */
record Walk(Journal journal, Actions actions, String self, Consumer<String> progress) {
    /** The cluster, as far as a walk acts on it. */
    interface Actions {
        /**
         * Takes a step, or the rest of it. It calls {@link Journal#begin} before it changes anything.
         *
         * @throws Elsewhere if only another member can go on
         * @throws IOException if the step has to stay open
         */
        Taken take(int index) throws IOException, InterruptedException, Elsewhere;
    }

    /** The result of a step, and what has happened during it. */
    record Taken(Journal.Ending ending, List<Journal.Event> events) {}

    /** The walk has come to the node on which it runs. */
    static final class Elsewhere extends Exception {
        private static final long serialVersionUID = 1;

        Elsewhere(String why) {
            super(why);
        }
    }

    /**
     * Walks to the end, and removes the journal.
     *
     * @throws IOException if the walk stays unfinished
     */
    void run() throws IOException, InterruptedException, Elsewhere {
        for (var next = next(); next.isPresent(); next = next()) {
            int index = next.get();
            var step = journal.steps().get(index);
            if (leadsToOwnFencing(index) && step.kind() == WalkStep.Kind.DRAIN && journal.beginning(index).isEmpty()) {
                journal.store("it waits at " + journal.inWords(index));
                throw new Elsewhere(self + " cannot watch its own fencing");
            }
            progress.accept("Step " + (index + 1) + " of " + journal.steps().size() + ": " + step.words());
            var taken = actions.take(index);
            if (!taken.ending().detail().isEmpty()) {
                progress.accept("  " + (taken.ending().passed() ? "" : "Failed: ") + taken.ending().detail());
            }
            journal.end(index, taken.ending(), taken.events());
        }
        journal.delete();
    }

    private Optional<Integer> next() {
        var steps = journal.steps();
        var open = IntStream.range(0, steps.size()).filter(index -> journal.ending(index).isEmpty()).boxed().toList();
        if (journal.isAborted() || !journal.failures().isEmpty()) {
            return open.stream().filter(this::hasToRestore).findFirst();
        }
        // A node's visit is finished first. Then the other nodes come before the own one.
        var visits = open.stream().filter(index -> steps.get(index).kind() != WalkStep.Kind.RETURN
                && steps.get(index).kind() != WalkStep.Kind.MOVE).toList();
        return visits.stream()
                .filter(index -> hasBegun(step -> step.node().equals(steps.get(index).node()))).findFirst()
                .or(() -> visits.stream().filter(index -> !leadsToOwnFencing(index)).findFirst())
                .or(() -> open.stream().findFirst());
    }

    private boolean leadsToOwnFencing(int index) {
        return journal.steps().get(index).node().equals(self) && journal.steps().stream().anyMatch(WalkStep::fences);
    }

    private boolean hasToRestore(int index) {
        var step = journal.steps().get(index);
        return step.restores() && hasBegun(other -> step.kind() == WalkStep.Kind.RESUME
                ? other.kind() == WalkStep.Kind.DRAIN && other.node().equals(step.node())
                : other.kind() == WalkStep.Kind.MOVE ? other.subject().equals(step.subject()) : !other.restores());
    }

    private boolean hasBegun(Predicate<WalkStep> which) {
        return IntStream.range(0, journal.steps().size())
                .anyMatch(index -> journal.beginning(index).isPresent() && which.test(journal.steps().get(index)));
    }
}
