package org.quorate.daemon;

import java.util.List;
import org.quorate.system.Paths;
import org.quorate.system.SystemLog;

/**
 * The facilities that {@link Daemon} provides to a daemon.
 *
 * @param name      of the daemon, such as {@code fenced}
 * @param paths     where its files are
 * @param arguments of the command line, less what the harness understands
 * @param debug     whether debug messages are wanted
 */
public record Context(String name, Paths paths, List<String> arguments, boolean debug) {
    /**
     * Asks the service manager to wait on for this daemon, which cannot start yet; to be called more often than every
     * ten seconds.
     *
     * @return whether there is one that does; a launcher or a person at a terminal wants an answer at last
     */
    public boolean extendStart() {
        return SystemLog.extendStart();
    }

    /** Says what the daemon waits for: in the log, and to whoever is still waiting for its start. */
    public void reportWait(String line) {
        Daemon.reportWait(line);
    }

    /** Ends the daemon in order, from any thread; returns at once. */
    public void stop(ExitStatus status, String why) {
        Daemon.stop(status, why);
    }

    /** Ends the process at once, nothing closed: the cluster is to see a failure. */
    public void halt(ExitStatus status, String why) {
        Daemon.halt(status, why);
    }
}
