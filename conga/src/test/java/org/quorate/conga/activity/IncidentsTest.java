package org.quorate.conga.activity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.conga.http.Json;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;

class IncidentsTest {
    private static final History HISTORY = History.of(List.of(
            at(1000, new ServiceChanged("service:web", ServiceChanged.Step.FAILED, "n1", false, 1, "bad hunter2")),
            at(4000, new ServiceChanged("service:web", ServiceChanged.Step.STARTED, "n2", false, 2, "")),
            new HistoryEvent(900_000, List.of("n1"), new Ordered(Ordered.Verb.LOCK, "", "", "mallory", "clusvcadm"))),
            List.of(new History.Source("n1", "", 0, 1), new History.Source("n3", "no answer", 0, 0)));

    private static HistoryEvent at(long ms, ServiceChanged change) {
        return new HistoryEvent(ms, List.of("n1", "n2"), change);
    }

    private static Incidents of(boolean faultsOnly, boolean details) {
        return Incidents.of(HISTORY, faultsOnly, new Disclosure(details, text -> text.replace("hunter2", "***")));
    }

    @Test
    void onlyAReaderOfLogsGetsErrorsAndUsersAndNobodyAPassword() {
        assertThat(new String(Json.bytes(of(false, true)), UTF_8)).contains("bad ***", "mallory")
                .doesNotContain("hunter2");
        assertThat(new String(Json.bytes(of(false, false)), UTF_8)).contains("\"step\":\"failed\"", "\"verb\":\"lock\"")
                .doesNotContain("bad", "hunter2", "mallory");
    }

    @Test
    void listsTheNewestFirstWithOutagesAndTheMissingRecords() {
        assertThat(of(false, false).all()).map(Incidents.Entry::kind).containsExactly("order", "service-failed");
        assertThat(of(true, false).all()).singleElement().extracting(Incidents.Entry::outages)
                .isEqualTo(List.of(new ServiceOutage("service:web", "n1", "n2", 1000, 4000)));
        assertThat(of(true, false).unanswered()).containsExactly("n3");
    }
}
