package org.quorate.tools.admin.status;

import java.time.Duration;
import java.util.Optional;
import org.quorate.event.read.HistoryReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;
import org.quorate.wording.Wording;

/**
 * The values that {@code quorate status} shows, to a person or as JSON. It needs no picocli, whose start would take
 * longer than all else.
 *
 * @param fault empty if there was none of late, or the record has not answered in time
 * @param all whether problems and services are listed one by one even if there are many
 * @param resources empty unless they are asked for
 * @param single whether the report has been narrowed to one service
 * @param description that service's; empty if it has none
 */
record Snapshot(HealthReport report, Optional<LatestFault> fault, boolean all, Optional<ResourceRows> resources,
        boolean single, String description) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(2);
    private static final Duration RECORD_LIMIT = Duration.ofSeconds(1);

    /** A snapshot without a description. */
    Snapshot(HealthReport report, Optional<LatestFault> fault, boolean all, Optional<ResourceRows> resources,
            boolean single) {
        this(report, fault, all, resources, single, "");
    }

    /** This snapshot of one service with that service's description. */
    Snapshot describedBy(Names names) {
        return new Snapshot(report, fault, all, resources, single, !single ? "" : names.findService(report.status()
                .services().getFirst().name()).flatMap(service -> service.attribute("description")).orElse(""));
    }

    /** The state now. */
    static Snapshot read(Paths paths, boolean all, boolean full) {
        var record = new HistoryReader(paths, Wording.QUORATE.program());
        var query = LatestFault.Query.begin(() -> record.latestFault(RECORD_LIMIT));
        var report = HealthReport.ofPresent(paths, DAEMON_LIMIT, System.currentTimeMillis());
        var resources = full ? Optional.of(ResourceRows.read(paths)) : Optional.<ResourceRows>empty();
        return new Snapshot(report, Optional.empty(), all, resources, false)
                .orWith(report.status().member() ? query.result() : Optional.empty());
    }

    /** This snapshot with that incident, unless it has one, or the state shows that there is a later one. */
    Snapshot orWith(Optional<LatestFault> other) {
        if (fault.isPresent() || other.isEmpty() || other.get().isOlderThan(report)) {
            return this;
        }
        return new Snapshot(new HealthReport(report.status(), report.health().afterFencing(other.get().away()),
                report.nowMs()), other, all, resources, single, description);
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
        return new StatusJson(report, fault, resources).text();
    }
}
