package org.quorate.walk;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A walk as it stands, or as it has ended. Times are by the wall clock, and 0 where they have not come yet. Details
 * may quote an agent or a failed program, so they are only for those who may read the logs.
 *
 * @param beganMs also its id
 * @param command the words after {@code quorate}, without the command of a patch
 * @param by      who has given the order; empty if that is not known
 * @param drained the node that it has drained and not resumed; empty if there is none
 * @param events  what else has happened, in English
 */
public record WalkReport(long beganMs, long endedMs, WalkMode mode, String command, String by, Result result,
        String drained, List<Step> steps, List<Outage> outages, List<Journal.Event> events) {
    /** How a walk has ended. */
    public enum Result { UNFINISHED, PASSED, FAILED, ABORTED }

    /** How far a step has come. */
    public enum State {
        NOT_TAKEN,
        /** It has begun, and has no result: it is under way, or an abort has ended it. */
        UNFINISHED,
        PASSED,
        SKIPPED,
        FAILED
    }

    /**
     * A step.
     *
     * @param outageMs the whole length of the longest outage that it overlaps; -1 if that is not known
     */
    public record Step(WalkStep step, State state, long beganMs, long endedMs, long outageMs, String detail) {}

    public WalkReport {
        steps = List.copyOf(steps);
        outages = List.copyOf(outages);
        events = List.copyOf(events);
    }

    /** The report on a journal. */
    public static WalkReport of(Journal journal, long nowMs) {
        long overMs = journal.overMs();
        var outages = journal.outages(overMs > 0 ? overMs : nowMs);
        var result = overMs == 0 ? Result.UNFINISHED : !journal.failures().isEmpty() ? Result.FAILED
                : journal.isAborted() ? Result.ABORTED : Result.PASSED;
        return new WalkReport(journal.beganMs(), overMs, journal.mode(), journal.command(),
                journal.terms().map(Journal.Terms::by).orElse(""), result, journal.drained().orElse(""),
                journal.indexes().map(index -> step(journal, index, outages)).toList(), outages, journal.events());
    }

    private static Step step(Journal journal, int index, List<Outage> outages) {
        var beginning = journal.beginning(index);
        long began = beginning.map(Journal.Beginning::atMs).orElse(0L);
        if (journal.ending(index).isEmpty()) {
            return new Step(journal.step(index), beginning.isPresent() ? State.UNFINISHED : State.NOT_TAKEN, began, 0,
                    -1, "");
        }
        var end = journal.ending(index).orElseThrow();
        long longest = outages.stream().filter(one -> beginning.isPresent() && one.beganMs() <= end.atMs()
                && one.endedMs() >= began).mapToLong(Outage::millis).reduce(end.outageMs(), Math::max);
        return new Step(journal.step(index), switch (end.outcome()) {
            case PASSED -> State.PASSED;
            case SKIPPED -> State.SKIPPED;
            case FAILED -> State.FAILED;
            case STOPPED -> State.UNFINISHED;
        }, began, end.atMs(), longest, end.detail());
    }

    /** The outages of each service that had one, by its name. */
    public Map<String, List<Outage>> byService() {
        return outages.stream().collect(Collectors.groupingBy(Outage::service, TreeMap::new, Collectors.toList()));
    }
}
