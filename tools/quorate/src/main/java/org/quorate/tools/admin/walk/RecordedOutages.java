package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.List;
import org.quorate.event.incident.History;
import org.quorate.event.read.HistoryReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.walk.Journal;
import org.quorate.walk.Outage;

/**
 * Corrects the outages of a walk by the cluster's record of events. Only that knows when a lost node was last heard,
 * and what has happened while the walk had no driver.
 */
record RecordedOutages(Journal journal) {
    void read(Paths paths) {
        try {
            take(new HistoryReader(paths, ActiveConfig.PROGRAM).since(journal.beganMs()));
        } catch (IOException noRecord) {
            // The driver's own times stand.
        }
    }

    private void take(History history) {
        take(history.incidents().stream().flatMap(one -> one.outages().stream())
                .filter(one -> one.beganMillis() >= journal.beganMs())
                .map(one -> new Outage(one.service(), one.from(), one.to(), one.beganMillis(), one.endedMillis()))
                .toList());
    }

    /** An outage without an end may only lack the event of its end, so it corrects no more than a beginning. */
    void take(List<Outage> recorded) {
        recorded.stream().filter(one -> !one.lasts()).forEach(journal::amend);
        recorded.stream().filter(one -> one.lasts() && journal.isDown(one.service())
                        && journal.outages(0).stream().noneMatch(other -> other.service().equals(one.service())
                                && other.endedMs() > one.beganMs()))
                .forEach(one -> journal.down(one.service(), one.from(), one.beganMs()));
    }
}
