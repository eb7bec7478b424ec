package org.quorate.ccsd.nodeagent.minutes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;

/**
 * Turns samples into events, without I/O. A trouble that lasts has one event when it has become serious, and one when
 * it is over. The same samples always give equal events, so the record has those once that a boot finds again.
 */
final class Troubles {
    /** The time before a trouble, or before the end of a record, that may explain it. */
    private static final long LEAD_MILLIS = 120_000;
    /** A busy disk may take seconds for a write. */
    private static final int LEAST_DISK_MILLIS = 5000;

    /** Whether members that are not heard count. While a node runs, cmand records those by itself. */
    private final boolean withMembers;
    /** The samples of the last {@link #LEAD_MILLIS} whose strain has not been reported, the oldest first. */
    private final Deque<Sample> strained = new ArrayDeque<>();
    /** The latest state of each serious trouble that is not over. */
    private final Map<Trace, Recorded> open = new EnumMap<>(Trace.class);

    private Troubles(boolean withMembers) {
        this.withMembers = withMembers;
    }

    /** Follows a running node. */
    static Troubles live() {
        return new Troubles(false);
    }

    /** The events at the end of a record that has broken off. There is at least one sample, and all are of one run. */
    static List<Recorded> beforeEnd(List<Sample> samples) {
        var troubles = new Troubles(true);
        var last = samples.getLast();
        var events = new ArrayList<Recorded>();
        samples.forEach(sample -> events.addAll(troubles.next(sample)));
        // The members that it missed earlier were lost themselves, or have been heard again.
        events.removeIf(one -> last.wallMillis() - one.atMillis()
                > (((Noticed) one.event()).trace() == Trace.NOT_HEARD ? 2L * last.tokenMillis() : LEAD_MILLIS));
        events.addAll(troubles.open.values());
        troubles.reportStrain(last, events);
        events.add(event(last, Trace.RECORD_ENDED, last.wallMillis() - last.run().beganMillis()));
        return events.stream().distinct().toList();
    }

    /** The events that a further sample brings; mostly none. */
    List<Recorded> next(Sample sample) {
        var events = new ArrayList<Recorded>();
        if (!sample.strain().equals(Strain.NONE)) {
            strained.add(sample);
        }
        while (!strained.isEmpty() && Math.abs(sample.wallMillis() - strained.peek().wallMillis()) > LEAD_MILLIS) {
            strained.remove();
        }
        if (sample.pausedMillis() > 0) {
            events.add(event(sample, Trace.PAUSED, sample.pausedMillis()));
        }
        if (sample.jumpMillis() > 0) {
            events.add(event(sample, Trace.CLOCK_JUMPED, sample.jumpMillis()));
        }
        int token = sample.tokenMillis();
        follow(sample, Trace.NO_HEARTBEATS, sample.beatMillis(), token * 3L / 5, events);
        follow(sample, Trace.LINK_DOWN, sample.downMillis(), 1, events);
        follow(sample, Trace.SYSTEM_DISK_FAILED, sample.diskMillis(), Math.max(token / 2, LEAST_DISK_MILLIS), events);
        if (!events.isEmpty()) {
            reportStrain(sample, events);
        }
        if (withMembers) {
            follow(sample, Trace.NOT_HEARD, sample.unheardMillis(), 1, events);
        }
        return events;
    }

    private void follow(Sample sample, Trace trace, int millis, long serious, List<Recorded> events) {
        if (millis > 0 && millis >= serious) {
            var subjects = trace == Trace.NOT_HEARD ? sample.unheardNodes()
                    : trace == Trace.LINK_DOWN ? List.of(sample.link()) : List.<String>of();
            var state = new Recorded("", sample.wallMillis(), new Noticed(trace, millis, true, subjects, ""));
            if (open.put(trace, state) == null) {
                events.add(state);
            }
        } else if (open.remove(trace) instanceof Recorded(_, long at, Noticed was)) {
            events.add(new Recorded("", at + 1, new Noticed(trace, was.amount(), false, was.subjects(), "")));
        }
    }

    /** Strain is an event only beside a trouble. A busy server would otherwise fill its record with it. */
    private void reportStrain(Sample now, List<Recorded> events) {
        var worst = strained.stream().map(Sample::strain).reduce(Strain.NONE, Strain::and);
        strained.clear();
        report(now, Trace.STOLEN_TIME, worst.stolen(), 20, events);
        report(now, Trace.CPU_PRESSURE, worst.cpu(), 80, events);
        report(now, Trace.MEMORY_PRESSURE, worst.memory(), 20, events);
        report(now, Trace.IO_PRESSURE, worst.io(), 50, events);
        report(now, Trace.OOM_KILLS, worst.oomKills(), 1, events);
    }

    private static void report(Sample now, Trace trace, int amount, int least, List<Recorded> events) {
        if (amount >= least) {
            events.add(event(now, trace, amount));
        }
    }

    private static Recorded event(Sample sample, Trace trace, long amount) {
        return new Recorded("", sample.wallMillis(), new Noticed(trace, amount, false, List.of(), ""));
    }
}
