package org.quorate.conga.node;

import java.time.Duration;
import java.util.List;

/**
 * The rule for a task that lasts until its machine has booted again. The end of its process proves nothing: reboot(8)
 * may return before the shutdown, or be killed by it.
 */
final class AwaitedReboot {
    static final String ACTION = "reboot-and-wait";
    /** Exits with 1 only if reboot(8) refuses. The delay lets the answer reach the caller. */
    static final String SCRIPT = "sleep 2; reboot; s=$?; [ $s = 0 ] || [ $s -gt 128 ] || "
            + "{ echo \"reboot has exited with $s\"; exit 1; }";

    private static final Duration LIMIT = Duration.ofMinutes(15);

    private AwaitedReboot() {}

    /**
     * The task as it stands once its process is gone.
     *
     * @param exit     the lines of the file with the process's exit status
     * @param rebooted whether the machine has booted since the task began
     */
    static Task judge(Task task, List<String> exit, String output, boolean rebooted, long nowMs) {
        if (exit.equals(List.of("1"))) {
            return task.ended(false, output, "", List.of());
        }
        if (rebooted) {
            return task.ended(true, "", "", List.of());
        }
        return nowMs - task.atMs() < LIMIT.toMillis() ? task : task.ended(false, (output + "\nthe machine has not"
                + " rebooted within " + LIMIT.toMinutes() + " minutes; see its system log").strip(), "", List.of());
    }
}
