package org.quorate.tools.admin.status;

import java.time.Duration;
import java.util.Optional;
import org.quorate.system.Paths;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;

/**
 * The values that {@code quorate status} shows, to a person or as JSON. It needs no picocli, whose start would take
 * longer than all else.
 *
 * @param all whether services and problems are listed one by one even if there are many
 * @param resources empty unless they are asked for
 */
record Snapshot(HealthReport report, boolean all, Optional<ResourceRows> resources) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(2);

    /** The state now. */
    static Snapshot read(Paths paths, boolean all, boolean full) {
        return new Snapshot(HealthReport.ofPresent(paths, DAEMON_LIMIT, System.currentTimeMillis()), all || full,
                full ? Optional.of(ResourceRows.read(paths)) : Optional.empty());
    }

    /** 0 on a member, whatever the verdict, and otherwise 1. */
    int exitStatus() {
        return report.status().member() ? 0 : 1;
    }

    /** The screen, for standard output. */
    String text() {
        return new StatusScreen(this, Display.ofProcess(), ClockText.local()).text();
    }

    String json() {
        return new StatusJson(report, resources).text();
    }
}
