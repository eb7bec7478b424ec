package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.time.Clock;

class DriverHealthTest {
    private static final String STATUS = "Name:\tjava\nState:\t%s\nvoluntary_ctxt_switches:\t%d\n";

    @ParameterizedTest
    @CsvSource({"D (disk sleep), 0, true", "D (disk sleep), 1, false", "S (sleeping), 0, false"})
    void onlyAThreadThatStaysOnADiskHangs(String state, int switches, boolean hangs, @TempDir Path folder)
            throws IOException {
        var file = Files.writeString(folder.resolve("status"), STATUS.formatted(state, 0));
        var health = new DriverHealth(file);
        var now = Clock.MONOTONIC.now();
        assertThat(health.hangs(now)).isFalse();

        Files.writeString(file, STATUS.formatted(state, switches));

        assertThat(health.hangs(now.plus(Duration.ofSeconds(21)))).isEqualTo(hangs);
    }

    @Test
    void aThreadThatRunsDoesNotHang() throws IOException {
        assertThat(DriverHealth.ofThisThread().hangs(Clock.MONOTONIC.now().plus(Duration.ofHours(1)))).isFalse();
    }
}
