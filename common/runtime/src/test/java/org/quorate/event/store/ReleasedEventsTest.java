package org.quorate.event.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The record of events and the last words of a node, as each release has stored them. */
class ReleasedEventsTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | of the cluster | of services
        0.6.0     | 23             | 63
        """)
    void readsEveryEvent(String release, int ofCluster, int ofServices) throws IOException {
        var files = new EventFiles(new Paths(StoredFiles.copy(release, "a", root)));

        assertThat(EventBytes.read(files.tail(Series.CLUSTER, EventFiles.FILE_BYTES).events())).hasSize(ofCluster)
                .map(Recorded::event)
                .anyMatch(event -> event instanceof ClusterEvent.NodeLost lost && lost.node().equals("10.77.0.2"))
                .contains(new ClusterEvent.ConfigChanged(2, "10.77.0.1", "root", "update", List.of()));
        assertThat(EventBytes.read(files.tail(Series.SERVICES, EventFiles.FILE_BYTES).events())).hasSize(ofServices)
                .map(Recorded::event).anyMatch(event -> event instanceof ClusterEvent.ServiceChanged changed
                        && changed.service().equals("service:batch") && changed.node().equals("10.77.0.2"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | time
        0.6.0     | 1799486936623
        """)
    void readsTheLastWords(String release, long atMillis) throws IOException {
        assertThat(new LastWords(new Paths(StoredFiles.copy(release, "reset", root))).take()).hasValue(
                new Recorded("", atMillis, ClusterEvent.Noticed.of(Trace.RESET_FOR_DISK, "the disk hangs")));
    }
}
