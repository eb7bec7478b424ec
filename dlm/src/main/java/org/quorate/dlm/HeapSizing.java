package org.quorate.dlm;

import java.util.function.LongSupplier;

/**
 * Asks for a full collection whenever the heap has doubled. The serial collector of JDK 25 makes none before the heap
 * is at its maximum, and resizes the young generation only then: a busy dlmd would collect after every megabyte, and
 * fill 2 GiB with promoted garbage.
 */
final class HeapSizing {
    static final int EVENTS_PER_CHECK = 4096;
    /** More than an idle dlmd needs. */
    private static final long FIRST_LIMIT_BYTES = 12 << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long limitBytes = FIRST_LIMIT_BYTES;
    private int events;

    HeapSizing(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
    }

    void eventHandled() {
        if (++events % EVENTS_PER_CHECK == 0 && heapBytes.getAsLong() > limitBytes) {
            collect.run();
            limitBytes = 2 * heapBytes.getAsLong();
        }
    }
}
