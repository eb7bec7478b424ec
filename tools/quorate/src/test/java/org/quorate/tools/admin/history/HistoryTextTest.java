package org.quorate.tools.admin.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.NodeSuspected.Sign;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.ServiceChanged.Step;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.tools.cli.ClockText;

class HistoryTextTest {
    private final List<HistoryEvent> events = new ArrayList<>();

    private void add(long atMillis, ClusterEvent event) {
        events.add(new HistoryEvent(atMillis, List.of("n2", "n3"), event));
    }

    private History failover(int services) {
        add(60_000, new ClusterEvent.NodeLost("n1", 7, true));
        for (int number = 1; number <= services; number++) {
            add(60_100, new ServiceChanged("service:s" + number, Step.LOST, "n1", false, 1, ""));
        }
        add(62_500, new ServiceChanged("service:s1", Step.STARTED, "n2", false, 3, ""));
        add(63_000, new ServiceChanged("service:s" + services, Step.START_FAILED, "n3", false, 3, "no\033[2J disk"));
        return History.of(events, List.of());
    }

    private static List<String> lines(History history) {
        return new HistoryText(history, new ClockText(() -> TimeZone.getTimeZone("UTC"))).lines();
    }

    @Test
    void anIncidentHasItsCauseItsEventsAndItsOutages() {
        var lines = lines(failover(2));

        assertThat(lines).hasSize(8).startsWith(
                "1970-01-01 00:01:00  n1 was lost",
                "    0.0 s  n2,n3  n1 was lost",
                "    0.1 s  n2,n3  s1 was lost with n1",
                "    0.1 s  n2,n3  s2 was lost with n1",
                "    2.5 s  n2,n3  s1 runs on n2").endsWith(
                "  s1 was down for 2.5 s, and then ran on n2",
                "  s2 has not run since");
        assertThat(lines.get(5)).contains("s2 failed to start on n3: no", "disk").doesNotContain("\033");
    }

    @Test
    void aSignThatSeveralNodesHaveSeenAndAReasonAreToldOnce() {
        events.add(new HistoryEvent(59_000, List.of("n2"), new NodeSuspected("n1", Sign.SILENT, 10_000, "")));
        events.add(new HistoryEvent(59_200, List.of("n3"), new NodeSuspected("n1", Sign.SILENT, 10_100, "")));
        add(60_000, new ClusterEvent.NodeLost("n1", 7, true));
        add(60_100, new ServiceChanged("service:app", Step.STOPPING, "n2", false, 1, "db does not run"));
        add(60_200, new ServiceChanged("service:app", Step.STOPPED, "n2", false, 2, "db does not run"));
        add(61_000, new ServiceChanged("service:app", Step.START_FAILED, "n2", false, 3, "no disk"));
        add(62_000, new ServiceChanged("service:app", Step.START_FAILED, "n3", false, 4, "no disk"));

        assertThat(lines(History.of(events, List.of()))).containsSequence(
                "    0.0 s  n2,n3  n1 has been silent for 10.0 s",
                "    1.0 s  n2,n3  n1 was lost",
                "    1.1 s  n2,n3  app is stopping on n2: db does not run",
                "    1.2 s  n2,n3  app has stopped",
                "    2.0 s  n2,n3  app failed to start on n2: no disk",
                "    3.0 s  n2,n3  app failed to start on n3: no disk");
    }

    @Test
    void aThousandServicesFitOnAScreenAndHideNoFailure() {
        var history = failover(1000);

        assertThat(lines(history)).hasSizeLessThan(30).anyMatch(line -> line.contains("s1000 failed to start"))
                .endsWith("  990 more outages; --json lists them");
        assertThat(new HistoryJson(history, MergedLogs.of(Map.of()), List.of()).document().lines())
                .filteredOn(line -> line.contains("\"endedMs\"")).hasSize(1000);
    }
}
