package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Optional;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.time.Moment;

/**
 * Judges the attempts of one health check. A program that hangs does nothing, while one that is overloaded works or
 * waits for its turn, and a restart would only add to its load. So attempts that fail beside a busy service count only
 * when the check's patience is over.
 */
public final class HealthTally {
    private final HealthCheck check;
    /** The beginning of the first attempt that has failed since the last pass. */
    private Optional<Moment> failingSince = Optional.empty();
    /** The latest attempts that have all failed while the service was idle; at most the check's limit. */
    private int idleFailures;
    /** The verdict after the last attempt. No failed attempt ends {@link Verdict#FAILS}. */
    private Verdict verdict = Verdict.OPEN;

    /** The state of a health check. */
    public enum Verdict {
        PASSES,
        /** There has been no attempt, or too few have failed. */
        OPEN,
        FAILS,
        /** Its program cannot be run, which says nothing about the resource. */
        UNUSABLE
    }

    public HealthTally(HealthCheck check) {
        this.check = check;
    }

    public Verdict passed() {
        failingSince = Optional.empty();
        idleFailures = 0;
        verdict = Verdict.PASSES;
        return verdict;
    }

    /** The program could not be run. The count begins anew once it can. */
    public Verdict unusable() {
        passed();
        verdict = Verdict.UNUSABLE;
        return verdict;
    }

    /** An attempt that began at this moment has failed now. */
    public Verdict failed(Moment began, Moment now, boolean busy) {
        failingSince = failingSince.or(() -> Optional.of(began));
        idleFailures = busy ? 0 : Math.min(idleFailures + 1, check.failures());
        boolean fails = verdict == Verdict.FAILS || idleFailures == check.failures()
                || busy && failingFor(now).compareTo(check.patience()) >= 0;
        verdict = fails ? Verdict.FAILS : Verdict.OPEN;
        return verdict;
    }

    /** Zero after a pass. */
    public Duration failingFor(Moment now) {
        return failingSince.map(since -> since.until(now)).orElse(Duration.ZERO);
    }
}
