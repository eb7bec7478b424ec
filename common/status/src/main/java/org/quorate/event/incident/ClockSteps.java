package org.quorate.event.incident;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Recorded;
import org.quorate.event.store.Series;

/**
 * Finds the events of a clock that has been set back since, and their place in the order of a history. cmand records
 * its epochs one after the other, and rgmanager the steps of services. So no event that was written before one of those
 * can have happened after it, and none can have happened in the future.
 */
final class ClockSteps {
    /** The daemons of a node deliver their events to its record with a delay. */
    private static final long LEAST_STEP_MILLIS = 30_000;
    /** The signs of a loss come so long before its epoch. */
    private static final long LEAD_MILLIS = 120_000;
    /** Wrong times that are so close belong to one wrong clock, which several nodes may have shared. */
    private static final long NEAR_MILLIS = 600_000;

    private final long nowMillis;
    /** By their beginnings. None is near another. */
    private final NavigableMap<Long, Span> spans = new TreeMap<>();

    /** Some times of a clock that was ahead. It had been corrected by {@code rightMillis}. */
    private record Span(long fromMillis, long toMillis, long rightMillis) {}

    ClockSteps(long nowMillis) {
        this.nowMillis = nowMillis;
    }

    /**
     * The events of a node's own record whose time is too late.
     *
     * @param record      in the order in which it was written
     * @param aheadMillis by how much that node's clock is ahead now
     */
    Set<Recorded> findIn(List<Recorded> record, long aheadMillis) {
        var wrong = new HashSet<Recorded>();
        for (var series : Series.values()) {
            // The earliest time of an event in order that was written later, and that of its first sign.
            long limit = nowMillis + aheadMillis;
            long right = limit + LEAST_STEP_MILLIS;
            long next = limit;
            boolean inStep = false;
            for (var one : series.among(record).reversed()) {
                long at = one.atMillis();
                if (inStep && at - LEAST_STEP_MILLIS > next) {
                    // The clock was set back twice, and this is the earlier time.
                    right--;
                }
                inStep = at - LEAST_STEP_MILLIS > limit || inStep && at > right && limit < nowMillis + aheadMillis;
                next = isInOrder(one.event()) ? at : next;
                if (inStep) {
                    wrong.add(one);
                    add(at - aheadMillis, right - aheadMillis);
                } else if (isInOrder(one.event())) {
                    limit = Math.min(limit, at);
                    right = limit;
                } else if (at > limit - LEAD_MILLIS) {
                    right = Math.min(right, at);
                }
            }
        }
        return wrong;
    }

    private static boolean isInOrder(ClusterEvent event) {
        return hasEpoch(event) || event instanceof ClusterEvent.ServiceChanged;
    }

    /** Whether an event tells of a change of the members. No other event is equal to it, whatever its time. */
    static boolean hasEpoch(ClusterEvent event) {
        return event instanceof ClusterEvent.NodeJoined || event instanceof ClusterEvent.NodeLeft
                || event instanceof ClusterEvent.NodeLost || event instanceof ClusterEvent.QuorumChanged;
    }

    private void add(long atMillis, long rightMillis) {
        var span = new Span(atMillis, atMillis, rightMillis);
        for (var near = spans.floorEntry(atMillis + NEAR_MILLIS);
                near != null && near.getValue().toMillis() + NEAR_MILLIS >= atMillis;
                near = spans.floorEntry(atMillis + NEAR_MILLIS)) {
            var other = spans.remove(near.getKey());
            span = new Span(Math.min(span.fromMillis(), other.fromMillis()),
                    Math.max(span.toMillis(), other.toMillis()), Math.min(span.rightMillis(), other.rightMillis()));
        }
        spans.put(span.fromMillis(), span);
    }

    /** The time by which an event that {@link #findIn} has returned is sorted: just before the clock's correction. */
    long placeOf(long wrongMillis) {
        return spans.floorEntry(wrongMillis).getValue().rightMillis() - 1;
    }
}
