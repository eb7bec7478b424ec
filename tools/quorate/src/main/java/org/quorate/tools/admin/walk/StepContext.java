package org.quorate.tools.admin.walk;

import java.io.IOException;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Gate;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.service.SettleWait;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStep;

/**
 * One step, with all that is needed to take it.
 *
 * @param active the cluster.conf at its beginning
 */
record StepContext(ActiveConfig active, Ledger ledger, int index) {
    Paths paths() {
        return active.paths();
    }

    Journal journal() {
        return ledger.journal();
    }

    Journal.Terms terms() {
        return journal().terms().orElseThrow();
    }

    WalkStep step() {
        return journal().step(index);
    }

    ClusterStatus status() throws IOException {
        return active.status();
    }

    boolean hasBegun() {
        return journal().beginning(index).isPresent();
    }

    String mark() {
        return journal().beginning(index).orElseThrow().mark();
    }

    void begin() throws Ledger.Unstored, InterruptedException {
        ledger.begin(index);
    }

    /** Adds a line to the timeline. */
    void note(String line) {
        journal().note(line, ledger.now());
    }

    Patience patience() {
        return new Patience(terms().timeout());
    }

    Wellness wellness() {
        return new Wellness(paths(), journal());
    }

    Gate gate() {
        return new Gate(paths(), new SettleWait(terms().timeout()));
    }

    void awaitSettled() throws IOException {
        gate().settle().await(paths(), ActiveConfig.PROGRAM, System.err);
    }

    /** A change that an interruption has cut short goes on, so it is waited for. */
    void awaitEarlierAttempt() throws IOException {
        if (hasBegun()) {
            awaitSettled();
        }
    }
}
