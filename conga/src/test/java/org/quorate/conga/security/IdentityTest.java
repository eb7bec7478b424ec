package org.quorate.conga.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileThatWasPastedAndSavedOnWindows(Charset charset, @TempDir Path folder) throws IOException {
        var file = folder.resolve("host.pem");
        var clean = Identity.open(file, List.of("localhost"));
        String pasted = "\uFEFF" + Files.readString(file).replace("\n", "\r\n").replace(' ', '\u00A0');
        Files.writeString(file, pasted, charset);

        assertThat(Identity.open(file, List.of())).isEqualTo(clean);
    }
}
