package org.quorate.system;

import java.util.function.LongSupplier;

/**
 * Collects a small heap that has grown and then come to rest. Without that, a daemon would keep the garbage of its last
 * work until {@link HeapSizing}'s limit is reached, perhaps months later. Not thread-safe.
 */
public final class IdleCollector {
    /** A collection of a larger heap would pause its daemon noticeably. */
    static final long SMALL_BYTES = 32 << 20;
    /** The heap is at rest when so many checks have found its size unchanged. */
    static final int CHECKS_AT_REST = 3;
    /** A first collection enlarges the young generation by about this factor of the heap, so it gains nothing below. */
    private static final double FIRST_GROWTH = 1.5;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long limitBytes;
    private long lastBytes;
    private int unchanged;

    /** Watches the heap of this process, from its present size on. */
    public IdleCollector() {
        this(Runtime.getRuntime()::totalMemory, System::gc);
    }

    IdleCollector(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        limitBytes = (long) (FIRST_GROWTH * heapBytes.getAsLong());
    }

    /** Call it every few seconds. */
    public void check() {
        long bytes = heapBytes.getAsLong();
        unchanged = bytes == lastBytes ? unchanged + 1 : 0;
        lastBytes = bytes;
        if (unchanged == CHECKS_AT_REST && bytes > limitBytes && bytes <= SMALL_BYTES) {
            collect.run();
            limitBytes = heapBytes.getAsLong();
        }
    }
}
