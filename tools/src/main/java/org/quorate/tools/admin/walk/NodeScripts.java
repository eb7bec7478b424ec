package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.quorate.config.WatchdogConfig;
import org.quorate.system.PrivateLock;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.cli.Table;

/** What a walk runs in a shell on a node. Each script outlives the connection that has started it. */
record NodeScripts(String node) {
    private static final Duration SHORT = Duration.ofMinutes(1);
    private static final Duration PATCH_LIMIT = Duration.ofDays(1);
    private static final String PATCH_LOG = "/var/log/cluster/patch.log";
    private static final int PATCH_RUNS = 75;
    /**
     * Opens the lock of a patch, without the node's own scripts, which may be of release 0.5.0. A walk of that release
     * locks {@code /run/cluster}, as any user can, so its command is recognized by root's process instead.
     */
    private static final String OPEN_LOCK = """
            mkdir -p -m 700 %1$s && exec 9>> %1$s/patch || exit
            older_patch_runs() {
                grep -ls '^Uid:.0[^0-9]' /proc/[0-9]*/status | sed 's/status$/cmdline/' |
                    xargs grep -als '^flock.-o./run/cluster.sh.-c' | grep -q .
            }
            """.formatted(PrivateLock.FOLDER);
    /** A second call of the same walk waits for the first, and gets its result. */
    private static final String RUN_ONCE = OPEN_LOCK + """
            flock 9 || exit
            while older_patch_runs; do sleep 1; done
            # Keeps a walk of 0.5.0 out, unless a user is in the way.
            exec 8< /run/cluster; flock -n -s 8
            ! grep -qs "^$walk " $result || exit 0
            (umask 077; : > $log)
            (exec 8<&- 9>&-; cd / && eval "export QUORATE_WALK=$walk; unset line walk log result; $line") >> $log 2>&1
            echo "$walk $?" > $result; sync $result
            """;
    private static final String PATCH = """
            line=$(cat) walk=%d log=%s result=/var/lib/cluster/patch.result
            export line walk log result
            setsid -w sh -c %s < /dev/null > /dev/null 2>&1
            tail -n 20 $log
            read -r ended status < $result && [ "$ended" = $walk ] && exit "$status"
            """;
    private static final String REBOOT = """
            command -v reboot > /dev/null || { echo "it has no program reboot" >&2; exit 1; }
            rm -f /run/cluster/reboot.refused
            setsid sh -c 'sleep 2; said=$(reboot 2>&1) || [ $? -gt 128 ] ||
                (umask 077; echo "${said:-it has printed nothing}" > /run/cluster/reboot.refused)
                ' < /dev/null > /dev/null 2>&1 &
            """;
    /** shutdown(8) leaves the first file under systemd, and the second under sysvinit. */
    private static final String GOES_DOWN = """
            [ -e /run/systemd/shutdown/scheduled ] || [ -e /run/shutdown.pid ] ||
                [ "$(systemctl is-system-running)" = stopping ]
            """;
    private static final String UNFIRED = "/var/lib/cluster/watchdog.unfired";
    /**
     * Sets {@code limit} to twice the timeout that cmand has set on the device, which may be longer than the configured
     * one. The deadline that cmand writes at a feed tells that timeout, in hundredths of a second of uptime.
     */
    private static final String RESET_LIMIT = """
            read -r before < %1$s || exit
            while read -r deadline < %1$s && [ "$deadline" = "$before" ]; do sleep 0.05; done
            read -r deadline < %1$s && read -r now _ < /proc/uptime || exit
            seconds=$(((deadline - ${now%%.*}${now#*.} + 99) / 100))
            export limit=$((2 * (seconds > %2$d ? seconds : %2$d)))
            """;
    /**
     * The marker is absent only while nothing but the device can reset the node. The timer that stands in for a dead
     * device still acts before the others' wait is over.
     */
    private static final String STARVE = """
            cman_tool status | grep -q '^Flags:.*Watchdog' || { echo "its watchdog is not armed" >&2; exit 1; }
            %2$s
            : > %1$s && sync /var/lib/cluster || exit
            setsid sh -c 'sleep 1; kill -s STOP $0; sleep 0.1
                %3$s && rm %1$s && sync /var/lib/cluster &
                sleep $limit; : > %1$s; timeout 1 sync /var/lib/cluster
                sleep 10; kill -s CONT $0' $(cat /run/cluster/cmand.pid) < /dev/null > /dev/null 2>&1 &
            """;

    void requireReachable() throws IOException {
        var result = new NodeShell(node).run("true", "", SHORT);
        if (!result.success()) {
            throw new IOException(node + ": " + result.reason() + NodeSteps.needsSsh(node));
        }
    }

    /** Runs a line at most once in a walk, and prints the end of its output. */
    void patch(String line, long walk, PrintWriter progress) throws IOException {
        if (askForPatch().status() == PATCH_RUNS) {
            progress.println("  waiting for the command of an earlier call, which still runs on " + node + "; see "
                    + PATCH_LOG + " there");
            progress.flush();
        }
        var result = new NodeShell(node).run(PATCH.formatted(walk, PATCH_LOG, NodeShell.quoted(RUN_ONCE)), line,
                PATCH_LIMIT);
        result.out().lines().forEach(printed -> progress.println("  | " + Table.printable(printed)));
        if (!result.success()) {
            throw new IOException(result.complaint().orElse("the command has exited with " + result.status())
                    + "; see " + PATCH_LOG + " on " + node);
        }
    }

    /** Empty once no command of a patch runs there. */
    Optional<String> runningPatch() {
        return Optional.of("the command may still run on " + node + "; see " + PATCH_LOG + " there")
                .filter(_ -> !askForPatch().success());
    }

    private NodeShell.Result askForPatch() {
        return new NodeShell(node).run(OPEN_LOCK + "flock -n 9 && ! older_patch_runs || exit " + PATCH_RUNS, "", SHORT);
    }

    boolean hasPassed(long walk) {
        return new NodeShell(node).run("grep -qx '" + walk + " 0' /var/lib/cluster/patch.result", "", SHORT).success();
    }

    boolean isAboutToReboot() {
        return new NodeShell(node).run(GOES_DOWN, "", SHORT).success();
    }

    /** Fails with the error of {@code reboot}, if that has refused. */
    void requireUnrefusedReboot() throws IOException {
        var result = new NodeShell(node).run("cat /run/cluster/reboot.refused", "", SHORT);
        if (result.success()) {
            throw new IOException("reboot has refused on " + node + ": " + result.reason());
        }
    }

    void reboot() throws IOException {
        run(REBOOT);
    }

    /** Stops the feeding of the watchdog. To try the device alone, {@code reset-timer} is postponed. */
    void starveWatchdog(WatchdogConfig watchdog, boolean deviceAlone) throws IOException {
        run(STARVE.formatted(UNFIRED, resetLimit("/run/cluster/cmand.deadline", watchdog.timeout()),
                deviceAlone ? "/usr/lib/quorate/reset-timer --postpone $((limit + 1))" : "true"));
    }

    /** The lines that set {@code limit} to the seconds in which a device that is no longer fed must reset its node. */
    static String resetLimit(String deadlineFile, Duration configured) {
        return RESET_LIMIT.formatted(deadlineFile, configured.toSeconds());
    }

    /** Fails if the node has outlived the timeout of its watchdog. */
    void requireFiredWatchdog() throws IOException {
        run("! rm " + UNFIRED + " 2> /dev/null || { echo 'its watchdog device has not fired in time' >&2; exit 1; }");
    }

    private void run(String script) throws IOException {
        var result = new NodeShell(node).run(script, "", SHORT);
        if (!result.success()) {
            throw new IOException(node + ": " + result.reason());
        }
    }
}
