package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes that may hang, such as those of files, carried out one after the other by a thread of its own. Who has
 * something written goes on at once, and hears of the end as of any other event.
 *
 * <pre>{@code
 * var files = WriteQueue.open("cmand-files", WriteQueue.LIMIT, why -> context.halt(ExitStatus.FAILED, why));
 * files.write(file, () -> AtomicFile.write(file, bytes, 0600), failure -> loop.tell(new Written(failure)));
 * }</pre>
 */
public final class WriteQueue implements Closeable {
    /** After which a disk that does not answer makes its node a failed one; a path to a SAN may change in that time. */
    public static final Duration LIMIT = Duration.ofSeconds(60);

    /** Writes that may wait; what comes then fails at once. */
    static final int MOST_WAITING = 4096;

    private static final Duration CLOSING = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(WriteQueue.class);

    private final String name;
    private final Duration limit;
    private final Consumer<String> hangs;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    /** In the order they were given; those in front of others are never changed. */
    private final Deque<Job> waiting = new ArrayDeque<>();
    /** The one that is carried out now; null while there is none. */
    private Job current;
    /** When the current one began, by {@link System#nanoTime}. */
    private long begun;
    /** Whether the user was told that it hangs: once is enough. */
    private boolean toldOfHanging;
    private boolean closed;

    /** One write; may take as long as it likes. */
    @FunctionalInterface
    public interface Write {
        /** Writes. */
        void run() throws IOException;
    }

    private record Job(Object what, Write write, List<Consumer<Optional<IOException>>> ended) {}

    private WriteQueue(String name, Duration limit, Consumer<String> hangs) {
        this.name = name;
        this.limit = limit;
        this.hangs = hangs;
    }

    /**
     * Opens one.
     *
     * @param name  of its thread
     * @param limit after which a write that has not ended counts as hanging
     * @param hangs is given one line that says so, once, by a thread that may be used as one likes
     */
    public static WriteQueue open(String name, Duration limit, Consumer<String> hangs) {
        var queue = new WriteQueue(name, limit, hangs);
        Thread.ofPlatform().daemon().name(name).start(queue::work);
        Thread.ofVirtual().name(name + "-watch").start(queue::watch);
        return queue;
    }

    /**
     * Has something written after all that was given before. If the one before it is of the same thing and has not
     * begun, this one takes its place: only the last state of a file matters.
     *
     * @param what  is written, such as the file's path; its text is for messages
     * @param ended is told when it is on the disk (empty), or why not; usually on this queue's thread, and it must not
     *              block
     */
    public void write(Object what, Write write, Consumer<Optional<IOException>> ended) {
        lock.lock();
        try {
            if (waiting.size() < MOST_WAITING) {
                add(what, write, ended);
                return;
            }
        } finally {
            lock.unlock();
        }
        ended.accept(Optional.of(new IOException("the disk does not answer; " + MOST_WAITING + " writes are pending")));
    }

    private void add(Object what, Write write, Consumer<Optional<IOException>> ended) {
        var enders = new ArrayList<Consumer<Optional<IOException>>>();
        var last = waiting.peekLast();
        if (last != null && last.what().equals(what)) {
            enders.addAll(waiting.removeLast().ended());
        }
        enders.add(ended);
        waiting.addLast(new Job(what, write, enders));
        changed.signalAll();
    }

    /** As {@link #write(Object, Write, Consumer)}; a failure is logged and no more. */
    public void write(Object what, Write write) {
        write(what, write, failure -> failure.ifPresent(why -> LOG.warn("{}: cannot write: {}", what,
                why.getMessage())));
    }

    /** Waits until all that was given before is written, at most so long; says whether it is. */
    public boolean flush(Duration most) {
        long rest = most.toNanos();
        lock.lock();
        try {
            while (current != null || !waiting.isEmpty()) {
                if (rest <= 0) {
                    return false;
                }
                rest = changed.awaitNanos(rest);
            }
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        for (var job = next(); job != null; job = next()) {
            var failure = run(job);
            job.ended().forEach(each -> each.accept(failure));
            lock.lock();
            try {
                current = null;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private static Optional<IOException> run(Job job) {
        try {
            job.write().run();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(failed);
        } catch (RuntimeException wrong) {
            LOG.error("{}: writing", job.what(), wrong);
            return Optional.of(new IOException(wrong));
        }
    }

    private Job next() {
        lock.lock();
        try {
            while (waiting.isEmpty()) {
                if (closed) {
                    return null;
                }
                changed.awaitUninterruptibly();
            }
            current = waiting.removeFirst();
            begun = System.nanoTime();
            changed.signalAll();
            return current;
        } finally {
            lock.unlock();
        }
    }

    private void watch() {
        for (var hanging = hanging(); hanging.isPresent(); hanging = hanging()) {
            hangs.accept(hanging.get());
        }
    }

    /** Waits for a write that hangs; none when this queue is closed. */
    private Optional<String> hanging() {
        lock.lock();
        try {
            while (!closed) {
                long rest = current == null ? Long.MAX_VALUE : limit.toNanos() - (System.nanoTime() - begun);
                if (!toldOfHanging && rest <= 0) {
                    toldOfHanging = true;
                    return Optional.of(current.what() + ": the disk write has been blocked for "
                            + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun) + " s; " + waiting.size()
                            + " more writes are pending");
                }
                if (toldOfHanging || current == null) {
                    changed.await();
                } else {
                    changed.awaitNanos(rest);
                }
            }
        } catch (InterruptedException never) {
            LOG.debug("{}: interrupted", name, never);
        } finally {
            lock.unlock();
        }
        return Optional.empty();
    }

    /** Ends after what waits is written, or after 5 s without it. */
    @Override
    public void close() {
        if (!flush(CLOSING)) {
            LOG.error("{}: exiting with disk writes still pending", name);
        }
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
