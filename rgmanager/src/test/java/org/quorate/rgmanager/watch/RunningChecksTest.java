package org.quorate.rgmanager.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.time.Moment;

class RunningChecksTest {
    private Moment now = Moment.START;

    @ParameterizedTest
    @CsvSource({"status, 60, 9, 0", "status, 60, 10, 1", "monitor, 0, 10, 1", "status, 600, 99, 0",
        "status, 600, 100, 1", "start, 60, 50, 0"})
    void reportsACheckThatTakesLongUntilItEnds(String operation, int timeout, int age, int overdue) {
        var web = ServiceName.parse("web");
        var checks = new RunningChecks(() -> now);
        checks.began(web, new RunAgent("", "fs.sh", "fs", "data", operation, List.of(), 0, Map.of(),
                Duration.ofSeconds(timeout)));
        now = now.plus(Duration.ofSeconds(age));
        assertThat(checks.overdue()).hasSize(overdue);
        checks.ended(web);
        assertThat(checks.overdue()).isEmpty();
    }
}
