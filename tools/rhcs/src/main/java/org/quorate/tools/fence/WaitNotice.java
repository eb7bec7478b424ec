package org.quorate.tools.fence;

import java.io.PrintStream;
import java.time.Duration;

/** Prints what a command is waiting for: after 3 s, then every 30 s until it is closed. */
public final class WaitNotice implements AutoCloseable {
    private static final Duration FIRST = Duration.ofSeconds(3);
    private static final Duration REPEAT = Duration.ofSeconds(30);

    private final PrintStream err;
    private final String line;
    private final Thread timer = Thread.ofPlatform().name("wait-notice").daemon().unstarted(this::run);

    private WaitNotice(PrintStream err, String line) {
        this.err = err;
        this.line = line;
    }

    /** Begins a wait. */
    public static WaitNotice start(PrintStream err, String line) {
        var notice = new WaitNotice(err, line);
        notice.timer.start();
        return notice;
    }

    private void run() {
        try {
            Thread.sleep(FIRST);
            while (true) {
                print();
                Thread.sleep(REPEAT);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Synchronized with {@link #close}, so that the command's result stays its last line. */
    private synchronized void print() {
        if (!timer.isInterrupted()) {
            err.println(line);
        }
    }

    @Override
    public synchronized void close() {
        timer.interrupt();
    }
}
