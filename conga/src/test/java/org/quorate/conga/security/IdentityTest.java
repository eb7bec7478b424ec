package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityTest {
    @TempDir
    private Path folder;

    @Test
    void readsAFileThatWasPastedAndSavedOnWindows() throws IOException {
        var file = folder.resolve("host.pem");
        var clean = Identity.open(file, List.of("localhost"));
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n").replace(' ', '\u00A0'));

        assertThat(Identity.open(file, List.of())).isEqualTo(clean);
    }

    @Test
    void asksForUtf8() throws IOException {
        var file = folder.resolve("host.pem");
        Identity.open(file, List.of());
        Files.writeString(file, Files.readString(file), UTF_16);

        assertThatThrownBy(() -> Identity.open(file, List.of()))
                .hasMessageStartingWith(file + ": no certificate in PEM format and UTF-8; replace it");
    }
}
