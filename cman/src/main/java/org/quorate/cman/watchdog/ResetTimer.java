package org.quorate.cman.watchdog;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.quorate.system.Boot;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The software counterpart of an armed device: a deadline in a file, and the script {@code reset-timer}, which resets
 * this node when that has passed. The script is a process of its own, so it also acts when cmand hangs or is gone.
 *
 * <p>The file is in memory and is overwritten in place, so a renewal needs neither a disk nor free space.
 */
final class ResetTimer {
    private static final Logger LOG = LoggerFactory.getLogger(ResetTimer.class);
    private static final Duration UPTIME_UNIT = Duration.ofMillis(10);
    private static final int LINE_WIDTH = 15;
    private static final String CANCELLED = "off";
    private static final Duration RESTART_PAUSE = Duration.ofMillis(200);

    private final Paths paths;
    private final RandomAccessFile file;
    /** Keeps the script running until it is interrupted. */
    private final Thread supervisor = Thread.ofPlatform().daemon().name("reset-timer").unstarted(this::supervise);
    /** Whether the script is no longer wanted; never reset. */
    private volatile boolean cancelled;

    private ResetTimer(Paths paths) throws IOException {
        this.paths = paths;
        file = new RandomAccessFile(fileOf(paths).toFile(), "rw");
    }

    private static Path fileOf(Paths paths) {
        return paths.runFolder().resolve("cmand.deadline");
    }

    /**
     * Sets the first deadline, and starts the script in the background.
     *
     * @throws IOException with the cause and the remedy, if the deadline cannot be written
     */
    static ResetTimer start(Paths paths, Duration timeout) throws IOException {
        try {
            var timer = new ResetTimer(paths);
            try {
                timer.renew(timeout);
            } catch (IOException full) {
                timer.file.close();
                throw full;
            }
            timer.supervisor.start();
            return timer;
        } catch (IOException failed) {
            throw new IOException("cannot write " + fileOf(paths) + " (" + failed.getMessage()
                    + "); make room in that file system", failed);
        }
    }

    /** Cancels the deadline that an earlier cmand has left, if any. Nothing may rely on that cmand's locks. */
    static void cancelLeftover(Paths paths) throws IOException {
        if (Files.exists(fileOf(paths))) {
            new ResetTimer(paths).cancel();
        }
    }

    /** Moves the deadline to this long from now. */
    void renew(Duration timeout) throws IOException {
        write(Long.toString(Boot.uptime().plus(timeout).dividedBy(UPTIME_UNIT)));
    }

    /** Ends the script. The next timer gets a file of its own, which no earlier script has open. */
    void cancel() throws IOException {
        cancelled = true;
        try (file) {
            write(CANCELLED);
            Files.deleteIfExists(fileOf(paths));
        } finally {
            supervisor.interrupt();
        }
    }

    /** Waits until a cancelled timer has no process left. */
    void awaitEnd() throws InterruptedException {
        if (cancelled) {
            supervisor.join();
        }
    }

    private void write(String word) throws IOException {
        file.seek(0);
        file.write((" ".repeat(LINE_WIDTH - word.length()) + word + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void supervise() {
        var logged = "";
        try {
            while (!cancelled) {
                var end = runScript();
                if (!cancelled && !end.equals(logged)) {
                    LOG.warn("the reset timer has ended ({}); starting it again", end);
                    logged = end;
                }
                Thread.sleep(RESTART_PAUSE);
            }
        } catch (InterruptedException cancelling) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns how the script ended. Unlike other children, it keeps cmand's protection from the OOM killer. */
    private String runScript() throws InterruptedException {
        var builder = new ProcessBuilder("setsid", paths.at("usr/lib/quorate/reset-timer").toString())
                .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        builder.environment().put(Paths.ENVIRONMENT, paths.root().getNameCount() == 0 ? "" : paths.root().toString());
        try {
            return "exit status " + new ChildProcess(builder.start()).await(ChronoUnit.FOREVER.getDuration()).orElse(0);
        } catch (IOException failed) {
            return failed.getMessage();
        }
    }
}
