package org.quorate.time;

import java.time.Duration;
import java.util.PriorityQueue;

/** Virtual time for the simulator and for tests: runs actions by their moment, then in the order of scheduling. */
public final class Timeline {
    private final PriorityQueue<Entry> queue = new PriorityQueue<>();
    private Moment now = Moment.START;
    private long asked;
    private long steps;

    private record Entry(long nanos, long order, Runnable action) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(order, other.order);
        }
    }

    /** The present moment. */
    public Moment now() {
        return now;
    }

    /** How many actions have been done. */
    public long steps() {
        return steps;
    }

    /** Does it at that moment; at once after what is due already if that is past. */
    public void at(Moment when, Runnable action) {
        queue.add(new Entry(Math.max(when.nanos(), now.nanos()), asked++, action));
    }

    /** Does it so much later. */
    public void after(Duration later, Runnable action) {
        at(now.plus(later), action);
    }

    /** Does all that is due up to and with that moment, which is the present one then. */
    public void runUntil(Moment end) {
        run(end.nanos(), end);
    }

    /** Like {@link #runUntil}, but leaves what is due exactly at that moment for later. */
    public void runBefore(Moment end) {
        run(end.nanos() - 1, end);
    }

    private void run(long lastNanos, Moment end) {
        while (!queue.isEmpty() && queue.element().nanos() <= lastNanos) {
            var next = queue.remove();
            now = new Moment(next.nanos());
            steps++;
            next.action().run();
        }
        now = end;
    }
}
