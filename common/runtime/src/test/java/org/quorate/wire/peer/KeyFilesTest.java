package org.quorate.wire.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFilesTest {
    private final ClusterKey old = ClusterKey.of(ClusterKey.generate());
    private final ClusterKey next = ClusterKey.of(ClusterKey.generate());
    private final HeldKeys accepted = new HeldKeys(old, next, false);
    private KeyFiles files;

    @BeforeEach
    void writeTheOldKey(@TempDir Path folder) throws Exception {
        files = new KeyFiles(Files.write(folder.resolve("authkey"), old.bytes()));
    }

    @Test
    void eachStepIsReadBackAndAuthkeyStaysAPlainKey() throws Exception {
        for (var step : List.of(accepted, new HeldKeys(old, next, true), HeldKeys.of(next))) {
            files.store(files.read(), step);

            assertThat(files.read()).isEqualTo(step);
            assertThat(files.authKey()).hasBinaryContent(step.current().bytes());
        }
        assertThat(files.change()).doesNotExist();
    }

    @Test
    void aCopiedKeyVoidsAnUnfinishedChange() throws Exception {
        files.store(files.read(), accepted);
        assertThat(Files.getPosixFilePermissions(files.change())).hasToString("[OWNER_READ]");
        var later = ClusterKey.of(ClusterKey.generate());

        Files.write(files.authKey(), later.bytes());

        assertThat(files.read()).isEqualTo(HeldKeys.of(later));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "format 2\nold AAAA\nnew AAAA\n", "format 1\nold AAAA\nnew AAAA\n",
        "format 1\nold ?\nnew ?\n"})
    void aDamagedChangeIsNamedWithItsRemedy(String text) throws Exception {
        Files.writeString(files.change(), text);

        assertThatThrownBy(files::read).hasMessageStartingWith(files.change() + ": cannot read the unfinished change")
                .hasMessageContaining("remove the file, and copy");
    }
}
