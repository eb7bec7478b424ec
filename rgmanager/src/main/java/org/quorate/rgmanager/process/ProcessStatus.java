package org.quorate.rgmanager.process;

import java.util.Optional;
import org.quorate.rgmanager.core.stop.ResourceProcess.Signals;

/**
 * What the kernel says of a living process.
 *
 * @param born in clock ticks since the boot; it tells a process from a later one with its number
 */
record ProcessStatus(long pid, String command, long parent, long session, long born, Signals signals) {
    /** The places behind the command's name in {@code stat}, proc(5). */
    private static final int STATE = 0;
    private static final int PARENT = 1;
    private static final int SESSION = 3;
    private static final int THREADS = 17;
    private static final int START_TIME = 19;
    private static final int BLOCKED = 29;
    private static final int IGNORED = 30;
    private static final int CAUGHT = 31;
    private static final long SIGTERM_BIT = 1 << 14;

    /** Empty if the process has ended. A zombie with several threads still runs. */
    static Optional<ProcessStatus> of(long pid) {
        String stat = ProcFile.read(pid, "stat");
        if (stat.isEmpty()) {
            return Optional.empty();
        }
        String[] words = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        if (words[STATE].equals("X") || words[STATE].equals("Z") && Long.parseLong(words[THREADS]) <= 1) {
            return Optional.empty();
        }
        String command = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')')).replaceAll("[^ -~]", "?");
        return Optional.of(new ProcessStatus(pid, command, Long.parseLong(words[PARENT]),
                Long.parseLong(words[SESSION]), Long.parseLong(words[START_TIME]), signalsOf(words)));
    }

    private static Signals signalsOf(String[] words) {
        long caught = Long.parseUnsignedLong(words[CAUGHT]);
        if (words[STATE].equals("T")) {
            return Signals.NONE;
        }
        if ((Long.parseUnsignedLong(words[IGNORED]) & SIGTERM_BIT) != 0) {
            return Signals.IGNORES_TERM;
        }
        if (((caught | Long.parseUnsignedLong(words[BLOCKED])) & SIGTERM_BIT) != 0) {
            return Signals.HANDLES_TERM;
        }
        return caught == 0 ? Signals.NONE : Signals.HANDLES_OTHERS;
    }

    /** The present state of the same process; empty if it has ended. */
    Optional<ProcessStatus> again() {
        return of(pid).filter(now -> now.born == born);
    }

    /** As in log lines. */
    String text() {
        return pid + " (" + command + ")";
    }
}
