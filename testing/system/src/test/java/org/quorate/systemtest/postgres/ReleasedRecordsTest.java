package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.rgmanager.AttributeFile;
import org.quorate.testing.StoredFiles;

/**
 * The records of {@code <postgres>} as each release has stored them after a switchover to the second node. Reading
 * them takes the code of rgmanager and of the supervisor, which no other module has together.
 */
class ReleasedRecordsTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | system              | timeline
        0.3.0     | 7728737330830225474 | 3
        0.4.0     | 7728735119821434946 | 2
        0.5.0     | 7728736007836201026 | 2
        0.6.0     | 7728736713002713154 | 2
        """)
    void readsTheRecordAndTheMark(String release, String system, int timeline) throws IOException {
        StoredFiles.copy(release, "postgres", root);

        assertThat(PrimaryRecord.parse(stored(0, "postgres-main-record"))).hasValue(
                new PrimaryRecord(2, system, 15, 5432, timeline, 1, "10.77.0.2", List.of("10.77.0.1")));
        assertThat(Mark.parse(Files.readString(root.resolve("quorate.generation"))))
                .hasValue(Mark.of(2, Mark.Phase.FOLLOWING));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | generation | timeline | position
        0.6.0     | 2          | 2        | 8405232
        """)
    void readsTheWatermark(String release, int generation, int timeline, long position) throws IOException {
        StoredFiles.copy(release, "postgres", root);
        var value = new ClusterView.Value("b", Attribute.WATERMARK, stored(2, Attribute.WATERMARK.nameFor("main")));
        var view = new ClusterView("b", true, List.of("b"), List.of("b"),
                PrimaryRecord.parse(stored(0, "postgres-main-record")).orElseThrow(), List.of(value));

        assertThat(Watermark.of(view)).hasValue(new Watermark(generation, timeline, position, true));
    }

    private String stored(int node, String name) {
        return new AttributeFile(root.resolve("rgmanager.attributes"), "disk").read().values().stream()
                .filter(value -> value.node() == node && value.name().equals(name)).findFirst().orElseThrow().value();
    }
}
