package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.Optional;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.WalkStep;

/**
 * Carries out what the {@link StepChooser} says, and stores each result.
 *
 * @param self the node that drives the walk
 */
record Walk(Ledger ledger, Actions actions, String self, Progress progress) {
    /** Hears of each step, by its index. */
    interface Progress {
        void begins(int index);

        void ended(int index);
    }

    /**
     * The cluster, as far as a walk acts on it. Each call may be repeated after an interruption. An
     * {@link IOException} is the failure of the step, unless it is a {@link Ledger.Unstored}, or the driver has
     * {@link #trouble}.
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

        /** Ends a step that resumes a node, without doing that. */
        Taken keepDrained(int index) throws IOException, InterruptedException;

        /** Why the driver's own node cannot take a step now; empty if it can. */
        Optional<String> trouble();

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

    /** The driver steps down, and leaves its step open for the next. */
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
            ledger.noteDriver();
            boolean cleansUp = journal.cleansUp();
            var turn = new StepChooser(journal).next(self);
            if (cleansUp != journal.cleansUp()) {
                continue;
            }
            switch (turn) {
                case StepChooser.Take(int index) -> attempt(index, cleansUp, () -> actions.take(index));
                case StepChooser.Skip(int index) -> attempt(index, cleansUp, () -> Taken.skipped(""));
                case StepChooser.Stop(int index) -> attempt(index, cleansUp, () -> actions.stop(index));
                case StepChooser.KeepDrained(int index) -> attempt(index, cleansUp, () -> actions.keepDrained(index));
                case StepChooser.HandOver(int index) -> {
                    if (!journal.isHandedOver(self)) {
                        journal.handOver(index);
                    }
                    ledger.save("it waits for another member at ", index, "");
                    throw new Elsewhere("the next step is about " + self);
                }
                case StepChooser.Finish() -> {
                    actions.awaitServices();
                    journal.close(ledger.now());
                }
            }
        }
    }

    /** A step that an abort cuts short stays open, and the course then says what becomes of it. */
    private void attempt(int index, boolean cleansUp, Attempt attempt)
            throws IOException, InterruptedException, Elsewhere {
        var journal = ledger.journal();
        progress.begins(index);
        ledger.save(cleansUp ? "it cleans up at " : "it is at ", index, "");
        if (!cleansUp) {
            ledger.aborts().expose();
        }
        Taken taken;
        try {
            taken = attempt.make();
            ledger.aborts().cover();
        } catch (IOException | InterruptedException | RuntimeException failure) {
            if (ledger.aborts().cover()
                    || !cleansUp && journal.isAborted() && failure instanceof InterruptedException) {
                return;
            } else if (failure instanceof Ledger.Unstored || failure instanceof InterruptedException) {
                throw failure;
            }
            requireVerdict(index, cleansUp, failure);
            // Every further driver would meet the same internal error.
            taken = new Taken(Outcome.FAILED, failure instanceof IOException ? String.valueOf(failure.getMessage())
                    : "internal error: " + failure);
            new StepChooser(journal).waysBack(index).forEach(journal::plan);
        }
        journal.end(index, taken.outcome(), actions.scrub(taken.detail()).strip(), ledger.now());
        ledger.save(taken.outcome() == Outcome.FAILED ? "it has failed at " : "it has passed ", index, "");
        progress.ended(index);
    }

    /** Steps down if a failure says nothing about the step, or if it would leave the walk's own drain behind. */
    private void requireVerdict(int index, boolean cleansUp, Exception failure) throws Elsewhere {
        var journal = ledger.journal();
        var trouble = actions.trouble();
        if (trouble.isPresent()) {
            throw new Elsewhere(trouble.get());
        } else if (cleansUp && failure instanceof IOException && journal.step(index).kind() == WalkStep.Kind.RESUME
                && journal.drained().isPresent()) {
            throw new Elsewhere(actions.scrub(String.valueOf(failure.getMessage())));
        }
    }
}
