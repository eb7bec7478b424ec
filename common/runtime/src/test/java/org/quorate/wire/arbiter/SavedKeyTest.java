package org.quorate.wire.arbiter;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedKeyTest {
    private final ArbiterKey key = ArbiterKey.generate("集群");

    @TempDir
    private Path folder;

    @Test
    void readsAKeyThatWentThroughWindowsAndAWebPage() throws IOException {
        var file = Files.writeString(folder.resolve("key"),
                "\uFEFF" + key.line().replace(' ', '\u00A0') + "\u200B\u3000\r\n");
        assertThat(ArbiterKey.read(file, "集群").line()).isEqualTo(key.line());
    }

    @Test
    void asksForUtf8() throws IOException {
        var file = Files.writeString(folder.resolve("key"), key.line(), UTF_16);
        assertThatThrownBy(() -> ArbiterKey.read(file, "集群")).hasMessageStartingWith(file + " is not one line")
                .hasMessageContaining("in UTF-8; copy it");
    }
}
