package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViolationsTest {
    @TempDir
    private Path folder;

    @Test
    void watchRecordsAFindingOnceThoughNobodyAsks() {
        var file = folder.resolve("violations");
        try (var watch = new OwnerWatch(Duration.ofMillis(1), () -> List.of("web on [am1, am2]"),
                Violations.ofCallingTest(file))) {
            await().until(() -> watch.looks() > 2);
            assertThat(file).hasContent(getClass().getName()
                    + "#watchRecordsAFindingOnceThoughNobodyAsks: web on [am1, am2]");
        }
    }

    @Test
    void assertionRecordsBeforeItFailsAndKeepsEarlierFindings() {
        var file = folder.resolve("violations");
        Violations.assertNone(List.of(), file);
        assertThat(file).doesNotExist();

        for (String finding : List.of("web on both", "db on both")) {
            assertThatThrownBy(() -> Violations.assertNone(List.of(finding), file)).hasMessageContaining(finding);
        }
        assertThat(file).content().hasLineCount(2).contains(": web on both\n", ": db on both\n");
    }
}
