package org.quorate.wire.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArbiterKeyTest {
    private static final ArbiterKey KEY = ArbiterKey.generate("my shop");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"%s", "%s\n", "%s\r\n", "\uFEFF%s \r\n\r\n", "\n  %s"})
    void readsAFileAsPeopleSaveIt(String form) throws IOException {
        var file = Files.writeString(folder.resolve("key"), form.formatted(KEY.line()));
        assertThat(ArbiterKey.read(file, "my shop").secret()).isEqualTo(KEY.secret());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # replace in the line | by             | message
        .*                    | ''             | is empty
        key-1                 | key-2          | is not one line of the form
        '. my'                | ' my'          | is not one line of the form
        '. my'                | 'x my'         | is not one line of the form
        my shop               | bank           | belongs to cluster bank, not to my shop
        """)
    void namesWhatIsWrongWithAFile(String part, String replacement, String message) throws IOException {
        var file = Files.writeString(folder.resolve("key"), KEY.line().replaceFirst(part, replacement));
        assertThatIOException().isThrownBy(() -> ArbiterKey.read(file, "my shop"))
                .withMessageContainingAll(file + " " + message, "quorate-arbiter add my shop");
    }

    @Test
    void namesAMissingFile() {
        assertThatIOException().isThrownBy(() -> ArbiterKey.read(folder.resolve("key"), "shop"))
                .withMessageContaining("key is missing; copy it from another node");
    }
}
