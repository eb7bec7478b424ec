package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.function.Consumer;
import org.quorate.walk.Journal.Outcome;

/**
 * Carries out what the {@link Course} says, and stores each result.
 *
 * @param self the node that drives the walk
 */
record Walk(Ledger ledger, Actions actions, String self, Consumer<String> progress) {
    /**
     * The cluster, as far as a walk acts on it. Each call may be repeated after an interruption. An
     * {@link IOException} is the failure of the step, unless it is a {@link Ledger.Unstored}.
     */
    interface Actions {
        /**
         * Takes a step, or the rest of it. It calls {@link Ledger#begin} before it changes anything.
         *
         * @throws Elsewhere if only another member can go on
         */
        Taken take(int index) throws IOException, InterruptedException, Elsewhere;

        /** Ends a step that is under way. It passes if its work is done already. */
        Taken stop(int index) throws IOException, InterruptedException;

        /** Takes a step that resumes a node, but only if a service has no other place. */
        Taken resumeIfNeeded(int index) throws IOException, InterruptedException;

        /** Gives the services that are down the time to come back, so that the report has their whole outage. */
        void awaitServices() throws IOException, InterruptedException;

        /** Removes secrets from what agents have said. */
        String scrub(String detail);
    }

    /** The result of a step. */
    record Taken(Outcome outcome, String detail) {
        static final Taken PASSED = passed("");

        static Taken passed(String detail) {
            return new Taken(Outcome.PASSED, detail);
        }

        static Taken skipped(String detail) {
            return new Taken(Outcome.SKIPPED, detail);
        }
    }

    /** The walk has come to the node on which it runs. */
    static final class Elsewhere extends Exception {
        private static final long serialVersionUID = 1;

        Elsewhere(String why) {
            super(why);
        }
    }

    private interface Attempt {
        Taken make() throws IOException, InterruptedException, Elsewhere;
    }

    /**
     * Walks to the end, and closes the journal.
     *
     * @throws IOException if the walk stays unfinished
     */
    void run() throws IOException, InterruptedException, Elsewhere {
        var journal = ledger.journal();
        while (journal.overMs() == 0) {
            switch (new Course(journal).next(self)) {
                case Course.Take(int index) -> attempt(index, () -> actions.take(index));
                case Course.Skip(int index) -> attempt(index, () -> Taken.skipped(""));
                case Course.Stop(int index) -> attempt(index, () -> actions.stop(index));
                case Course.ResumeIfNeeded(int index) -> attempt(index, () -> actions.resumeIfNeeded(index));
                case Course.HandOver(int index) -> {
                    ledger.save("it waits at ", index, "");
                    throw new Elsewhere(self + " cannot watch its own fencing");
                }
                case Course.Finish() -> {
                    actions.awaitServices();
                    journal.close(ledger.now());
                }
            }
        }
    }

    private void attempt(int index, Attempt attempt) throws IOException, InterruptedException, Elsewhere {
        var journal = ledger.journal();
        progress.accept("Step " + (index + 1) + " of " + journal.steps().size() + ": " + journal.step(index).words());
        Taken taken;
        try {
            taken = attempt.make();
        } catch (Ledger.Unstored open) {
            throw open;
        } catch (IOException failure) {
            taken = new Taken(Outcome.FAILED, String.valueOf(failure.getMessage()));
            new Course(journal).waysBack(index).forEach(journal::plan);
        }
        boolean failed = taken.outcome() == Outcome.FAILED;
        String detail = actions.scrub(taken.detail()).strip();
        if (!detail.isEmpty()) {
            progress.accept("  " + (failed ? "Failed: " : "") + detail);
        }
        journal.end(index, taken.outcome(), detail, ledger.now());
        ledger.save(failed ? "it has failed at " : "it has passed ", index, "");
    }
}
