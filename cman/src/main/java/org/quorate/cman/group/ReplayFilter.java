package org.quorate.cman.group;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jgroups.Address;

/**
 * Which numbered messages of each sender were heard, so that a recorded one has no effect. A sender's name is new with
 * each start of it, and its numbers only grow.
 */
final class ReplayFilter {
    /** So far may a message fall behind others of its sender; JGroups sends again what is missing, newly numbered. */
    static final int WINDOW = 8192;

    /** Before the first that is heard of a sender so many may still come, as datagrams overtake each other. */
    private static final int OVERTAKEN = 64;

    private static final int MOST_SENDERS = 1024;

    private final Map<Address, Heard> senders = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, Heard> eldest) {
            return size() > MOST_SENDERS;
        }
    };

    /** Of one sender. */
    private static final class Heard {
        /** The largest number so far. */
        private long last;
        /** Of the numbers up to the last, at their remainder by the window. */
        private final BitSet numbers = new BitSet(WINDOW);

        /** What came long before the first that is heard can only be a recording. */
        Heard(long first) {
            last = Math.max(0, first - 1 - OVERTAKEN);
            numbers.set(0, WINDOW);
        }

        boolean add(long number) {
            if (number <= last - WINDOW) {
                return false;
            }
            for (long skipped = Math.max(last + 1, number - WINDOW + 1); skipped <= number; skipped++) {
                numbers.clear((int) (skipped % WINDOW));
            }
            last = Math.max(last, number);
            int place = (int) (number % WINDOW);
            boolean isNew = !numbers.get(place);
            numbers.set(place);
            return isNew;
        }
    }

    /**
     * Whether this message was not heard before.
     *
     * @param number 0 for one without, as from 0.1.0, which must be heard to be refused; taken unless its sender
     *               is known to give numbers
     */
    synchronized boolean isNew(Address sender, long number) {
        if (number <= 0) {
            return !senders.containsKey(sender);
        }
        return senders.computeIfAbsent(sender, first -> new Heard(number)).add(number);
    }
}
