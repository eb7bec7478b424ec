package org.quorate.cman.link;

import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The thread that sends on the first link while there is a second. That socket blocks once it is full of datagrams
 * which wait for ARP on a dead link, and the second link must not wait with it.
 */
public final class QueuedSender implements Closeable {
    /** Further datagrams are dropped. */
    private static final int MOST_QUEUED = 128;
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration LAST_DATAGRAMS = Duration.ofMillis(100);

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(0, 1, IDLE.toSeconds(), TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_QUEUED), Thread.ofPlatform().daemon().name("first link sender").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** Queues the sending of one datagram; never blocks. */
    public void send(Runnable sending) {
        thread.execute(sending);
    }

    /** Gives what is queued a moment to leave. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            var _ = thread.awaitTermination(LAST_DATAGRAMS.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
