package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.conga.activity.Timeline.Event;
import org.quorate.conga.http.ApiException;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;

class EventFeedTest {
    private static final String STORED = """
            [{"atMs":2000,"kind":"node","subject":"n1","state":"stored","node":""}]""";
    private static final ClusterStatus STATUS = new ClusterStatus("c", "n1", 1,
            new ClusterStatus.Quorum(1, true, 1, 1, 1, 0), List.of(), true, false,
            List.of(new ClusterStatus.Service("service:web", "disabled", "", "", 0, 5000, false, false)), List.of(),
            Evidence.NONE);

    private Path file;

    @BeforeEach
    void storeAsAnOlderLuci(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("events.json"), STORED);
    }

    private static Event at(long ms, String state) {
        return new Event(ms, "node", "n1", state, "");
    }

    @Test
    void continuesTheStoredEventsWithTheRecordAndHasEachOnce() throws IOException {
        long now = System.currentTimeMillis();
        var answers = new ArrayList<>(List.of(List.of(at(now, "recent"), at(3000, "old"), at(1000, "also stored")),
                List.of(at(now + 50, "new"), at(now + 1, "recent"))));
        try (var feed = new EventFeed(file, _ -> answers.removeFirst(), () -> { })) {
            feed.read();
            feed.read();

            assertThat(feed.events(STATUS)).map(Event::state).containsExactly("new", "recent", "old", "stored");
        }
        assertThat(file).hasContent(STORED);
    }

    @Test
    void takesTheLatestStatesFromTheStatusIfNoNodeHasARecord() throws IOException {
        try (var feed = new EventFeed(file, _ -> {
            throw ApiException.conflict("no record");
        }, () -> { })) {
            feed.read();

            assertThat(feed.events(STATUS)).map(Event::state).containsExactly("disabled", "stored");
        }
    }
}
