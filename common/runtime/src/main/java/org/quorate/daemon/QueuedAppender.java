package org.quorate.daemon;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.LoggerFactory;

/**
 * Log lines on their way to a place that may hang: a thread of its own writes them, so that nobody who logs ever waits.
 * Where the place takes none for long, lines are left out, and their number stands in the log once it goes on.
 */
final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Lines that may wait; errors still find room beyond that. */
    static final int MOST_LINES = 4096;
    static final int MOST_ERRORS = 2 * MOST_LINES;

    private final LogSink place;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    /** In the order in which they were logged. */
    private final Deque<ILoggingEvent> lines = new ArrayDeque<>();
    /** Whether the thread has taken a line that is not written yet. */
    private boolean writing;
    /** Lines left out since one was written last. */
    private long missing;

    QueuedAppender(String name, LogSink place) {
        setName(name);
        this.place = place;
    }

    @Override
    public void start() {
        super.start();
        Thread.ofPlatform().daemon().name("log-" + getName()).start(this::work);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        lock.lock();
        try {
            if (lines.size() >= (event.getLevel().isGreaterOrEqual(Level.ERROR) ? MOST_ERRORS : MOST_LINES)) {
                missing++;
                return;
            }
            lines.add(event);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        for (var line = next(); line != null; line = next()) {
            write(line);
        }
        try {
            place.close();
        } catch (IOException failed) {
            addError("cannot close", failed);
        }
    }

    private void write(ILoggingEvent line) {
        long before = taken();
        try {
            if (before > 0) {
                place.write(note(before));
            }
            place.write(line);
            before = 0;
        } catch (IOException | RuntimeException failed) {
            addError("cannot write", failed);
            before++;
        } finally {
            written(before);
        }
    }

    private ILoggingEvent note(long count) {
        return new LoggingEvent(QueuedAppender.class.getName(),
                (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(QueuedAppender.class), Level.WARN,
                count + " log lines were dropped because the log was too slow or had no room", null, null);
    }

    /** The next line; null when there is none and will be none. */
    private ILoggingEvent next() {
        lock.lock();
        try {
            while (lines.isEmpty()) {
                if (!isStarted()) {
                    return null;
                }
                changed.awaitUninterruptibly();
            }
            writing = true;
            return lines.remove();
        } finally {
            lock.unlock();
        }
    }

    private long taken() {
        lock.lock();
        try {
            long count = missing;
            missing = 0;
            return count;
        } finally {
            lock.unlock();
        }
    }

    private void written(long stillMissing) {
        lock.lock();
        try {
            missing += stillMissing;
            writing = false;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Whether lines wait. */
    boolean busy() {
        lock.lock();
        try {
            return writing || !lines.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until all lines are written, at most so long. */
    void flush(Duration most) {
        long rest = most.toNanos();
        lock.lock();
        try {
            while (rest > 0 && (writing || !lines.isEmpty())) {
                rest = changed.awaitNanos(rest);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /** Takes no more lines; those that wait are still written. */
    @Override
    public void stop() {
        super.stop();
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
