package org.quorate.system;

import java.util.function.LongSupplier;

/**
 * Asks for a full collection whenever the heap has grown by some factor. The serial collector of JDK 25 makes none
 * before the heap is at its maximum, and resizes the young generation only then: a busy daemon would collect after
 * every megabyte, and fill its largest allowed heap with promoted garbage. Not thread-safe.
 */
public final class HeapSizing {
    /** More than the heap of an idle daemon. As a first limit, it keeps collections out of a node's start. */
    public static final long ABOVE_IDLE_BYTES = 12 << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private final double growth;
    private long limitBytes;

    /**
     * Watches the heap of this process.
     *
     * @param firstLimitBytes the size above which the first collection is made
     * @param growth          each later limit, as a multiple of the size after the last collection
     */
    public HeapSizing(long firstLimitBytes, double growth) {
        this(firstLimitBytes, growth, Runtime.getRuntime()::totalMemory, System::gc);
    }

    HeapSizing(long firstLimitBytes, double growth, LongSupplier heapBytes, Runnable collect) {
        this.limitBytes = firstLimitBytes;
        this.growth = growth;
        this.heapBytes = heapBytes;
        this.collect = collect;
    }

    /** Collects if the heap is above its limit. Call it regularly. */
    public void check() {
        if (heapBytes.getAsLong() > limitBytes) {
            collect.run();
            limitBytes = (long) (growth * heapBytes.getAsLong());
        }
    }
}
