package org.quorate.cman.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The files of cmand as each release has stored them. From 0.2.0 on, a command had given the first node two votes. */
class ReleasedVotesTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | epoch | next start
        0.1.0     | 19    | 1799486718956
        0.2.0     | 31    | 1799486312174
        0.3.0     | 32    | 1799486128384
        0.4.0     | 32    | 1799486380280
        0.5.0     | 32    | 1799486587124
        0.6.0     | 43    | 1799485818741
        """)
    void goesOnFromTheCounters(String release, long epoch, long nextStart) throws IOException {
        var counters = CounterFile.begin(new Paths(StoredFiles.copy(release, "a", root)), 1, _ -> { });

        assertThat(counters.remembered()).isEqualTo(epoch);
        assertThat(counters.incarnation()).isEqualTo(nextStart);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | record        | era of the keepers
        0.3.0     | 1799486130192 | 0
        0.4.0     | 1799486381706 | 3
        0.5.0     | 1799486589285 | 3
        0.6.0     | 1799485820874 | 5
        """)
    void readsTheVotingRecord(String release, long number, long era) throws IOException {
        var paths = new Paths(StoredFiles.copy(release, "a", root));
        StoredFiles.adoptVotes(paths.stateFolder().resolve("cmand.votes"));

        try (var file = new VotingFile(paths, "disk", new NodeName("10.77.0.1"), _ -> { })) {
            var record = file.read().last().orElseThrow();

            assertThat(record.number()).isEqualTo(number);
            assertThat(record.votes().nodes()).isEqualTo(Map.of("10.77.0.1", 2, "10.77.0.2", 1));
            assertThat(record.votes().disk()).isEqualTo(1);
            assertThat(record.members()).map(member -> member.name().toString()).containsExactly("10.77.0.1");
            assertThat(record.notes().keepers())
                    .isEqualTo(era == 0 ? Keepers.NONE : new Keepers(era, List.of(1), 1));
        }
    }
}
