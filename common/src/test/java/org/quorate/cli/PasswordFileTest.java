package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordFileTest {
    private static final String PASSWORD = " 密码&x ";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}, with mark: {1}")
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void readsTheSamePasswordHoweverItWasSaved(String charset, boolean mark) throws Exception {
        for (String end : new String[] {"", "\n", "\r\n", "\r\n\r\n"}) {
            assertThat(PasswordFile.read(save((mark ? "\uFEFF" : "") + PASSWORD + end, charset))).isEqualTo(PASSWORD);
        }
    }

    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource({"密码, GBK, it is not UTF-8", "secret, UTF-16LE, it is not UTF-8", "'', UTF-8, the file is empty"})
    void namesTheCause(String text, String charset, String cause) throws Exception {
        var file = save(text, charset);
        assertThatThrownBy(() -> PasswordFile.read(file))
                .hasMessageStartingWith("cannot read a password from " + file + ": " + cause);
    }

    private Path save(String text, String charset) throws Exception {
        return Files.writeString(folder.resolve("password"), text, Charset.forName(charset));
    }
}
