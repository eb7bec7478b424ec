package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.testing.HungStorage;

class MetaDataQueryTest {
    @ParameterizedTest
    @CsvSource({"HANG; exit, 1", "HANG & sleep 0.1, 100"})
    @Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void doesNotWaitForAProcessThatHangsWithThePipe(String end, int seconds, @TempDir Path folder) throws Exception {
        try (var storage = new HungStorage(folder)) {
            var agent = Files.writeString(folder.resolve("agent"),
                    "#!/bin/sh\necho text\n" + end.replace("HANG", storage.touch()));
            Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
            assertThat(MetaDataQuery.ask(agent, folder, Duration.ofSeconds(seconds))).isEqualTo("text\n");
        }
    }
}
