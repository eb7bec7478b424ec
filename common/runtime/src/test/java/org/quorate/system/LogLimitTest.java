package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogLimitTest {
    private static final int MOST = 80_000;

    @TempDir
    private Path folder;

    @Test
    void keepsBothEndsAndTheWriterGoesOn() throws IOException {
        var file = Files.writeString(folder.resolve("a.log"), "first" + "x".repeat(MOST - 5));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        var limit = new LogLimit(file, MOST);
        try (var writer = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            assertThat(limit.enforce()).isFalse();
            writer.write('y');
            assertThat(limit.enforce()).isTrue();
            writer.write('z');
        }
        assertThat(file).hasSize(LogLimit.HEAD_BYTES + 1).content().startsWith("first").endsWith("xz");
        assertThat(folder.resolve("a.log.cut")).hasSize(MOST / 8).content().endsWith("xy");
        assertThat(Files.getPosixFilePermissions(folder.resolve("a.log.cut"))).hasSize(2);
    }

    @Test
    void cutsEvenIfTheEndCannotBeSaved() throws IOException {
        var file = Files.write(folder.resolve("a.log"), new byte[MOST + 1]);
        Files.createDirectories(folder.resolve("a.log.cut/occupied"));
        assertThatThrownBy(new LogLimit(file, MOST)::enforce).isInstanceOf(IOException.class);
        assertThat(file).hasSize(LogLimit.HEAD_BYTES);
    }

    @Test
    void leavesLinksAndMissingFilesAlone() throws IOException {
        var data = Files.write(folder.resolve("data"), new byte[MOST + 1]);
        assertThat(new LogLimit(Files.createSymbolicLink(folder.resolve("a.log"), data), MOST).enforce()).isFalse();
        assertThat(new LogLimit(folder.resolve("none.log"), MOST).enforce()).isFalse();
    }
}
