package org.quorate.tools.cman;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.wire.RefusedException;

/** {@code cman_tool leave}. */
public final class Leave {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final CmanDaemon daemon;
    private final PrintStream err;
    /** Why the last attempt was refused; empty before the first answer. */
    private volatile String refusal = "";

    /** Leaves through this daemon; the reason for a long wait goes to {@code err}. */
    public Leave(CmanDaemon daemon, PrintStream err) {
        this.daemon = daemon;
        this.err = err;
    }

    /**
     * Leaves; with {@code -w} until it is done, however often it is refused.
     *
     * @throws Failure when it is refused, or the time is up
     */
    public void run(CmanToolOptions options) throws Failure, IOException {
        var deadline = Deadline.in(options.limit());
        try (var _ = WaitReporter.start("cman_tool", err, () -> refusal)) {
            while (!agreed(options)) {
                CmanDaemon.pause(deadline, RETRY);
                if (!daemon.answers()) {
                    return;
                }
            }
        }
        if (options.waits()) {
            daemon.awaitEnd(deadline);
        }
    }

    private boolean agreed(CmanToolOptions options) throws Failure, IOException {
        try (var client = daemon.connect()) {
            client.leave(options.force(), options.remove());
            return true;
        } catch (RefusedException refused) {
            boolean busy = refused.refused().code().equals("EBUSY") || refused.refused().code().equals("EALREADY");
            if (options.waits() && busy) {
                refusal = refused.getMessage();
                return false;
            }
            throw Failure.refused("Error leaving cluster", refused);
        }
    }
}
