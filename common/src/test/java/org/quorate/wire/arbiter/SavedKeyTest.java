package org.quorate.wire.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedKeyTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAKeyThatWentThroughWindowsAndAWebPage(String charset, @TempDir Path folder) throws IOException {
        var key = ArbiterKey.generate("集群");
        var file = Files.writeString(folder.resolve("key"),
                "\uFEFF" + key.line().replace(' ', '\u00A0') + "\u200B\u3000\r\n", Charset.forName(charset));
        assertThat(ArbiterKey.read(file, "集群").line()).isEqualTo(key.line());
    }
}
