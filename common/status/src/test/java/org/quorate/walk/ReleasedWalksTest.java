package org.quorate.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The journal of a drill that has passed, as each release has stored it. */
class ReleasedWalksTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | began         | ended         | first outage
        0.6.0     | 1799486011767 | 1799486045148 | 497
        """)
    void reportsOnAPastDrill(String release, long beganMs, long endedMs, long firstOutageMs) throws IOException {
        var reports = new PastWalks(new Paths(StoredFiles.copy(release, "a", root))).reports();

        assertThat(reports).singleElement().returns("drill web", WalkReport::command).returns("root", WalkReport::by)
                .returns(beganMs, WalkReport::beganMs).returns(endedMs, WalkReport::endedMs)
                .returns(WalkReport.Result.PASSED, WalkReport::result);
        assertThat(reports.getFirst().steps()).map(step -> step.step().kind() + " " + step.step().node())
                .containsExactly("MOVE 10.77.0.2", "RETURN 10.77.0.1");
        assertThat(reports.getFirst().outages()).hasSize(2).first()
                .returns(firstOutageMs, outage -> outage.endedMs() - outage.beganMs());
    }
}
