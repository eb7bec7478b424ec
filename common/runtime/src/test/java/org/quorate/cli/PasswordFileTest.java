package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordFileTest {
    private static final String PASSWORD = "密码 &#x";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "with mark: {0}")
    @ValueSource(booleans = {false, true})
    void readsTheSamePasswordHoweverItWasSaved(boolean mark) throws Exception {
        for (String end : new String[] {"", "\n", "\r\n", "\r\n\r\n"}) {
            assertThat(PasswordFile.read(save((mark ? "\uFEFF" : "") + PASSWORD + end, "UTF-8"), warnings::add))
                    .isEqualTo(PASSWORD);
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # the file; ~ ends a line | the password   | the warning
        ~~s3c~                    | s3c            |
        `#s3c`                    | #s3c           |
        `# s3c`                   | # s3c          |
        s3c~# the board           | s3c            |
        "s3c # x"                 | s3c # x        |
        " s3c" # x                | ` s3c`         |
        "s3c "                    | "s3c "         |
        ""s3c""                   | ""s3c""        |
        ~                         | ``             |
        `s3c  `                   | s3c            | :1: the spaces around the value are ignored
        `\u00a0s3c\u200b`         | s3c            | :1: the spaces
        s3c\t# the board          | s3c            | :1: the text from ' #' on is ignored
        s3c #1                    | s3c #1         | :1: the text from ' #' on is part of the value
        's3c'                     | s3c            | :1: the quotes around the value are ignored
        “s3c”                     | s3c            | :1: the quotes
        "s3c                      | "s3c           | :1: the quote at the start is part of the value
        "s3c" #x"                 | s3c            | :1: the text from ' #' on is ignored
        `# the board~s3c`         | s3c            | :2: this line is taken for the password
        `#s3c~the board`          | #s3c           | :1: this line is taken for the password
        password=s3c              | password=s3c   | :1: the whole line is taken
        """)
    void warnsWhereTheFileCouldMeanSomethingElse(String text, String password, String warning) throws Exception {
        assertThat(PasswordFile.read(save(text.replace('~', '\n'), "UTF-8"), warnings::add)).isEqualTo(password);
        assertThat(warnings).hasSize(warning == null ? 0 : 1)
                .allSatisfy(line -> assertThat(line).contains(warning).doesNotContain("s3c"));
    }

    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource({"密码, GBK, it is not UTF-8", "secret, UTF-16LE, it is not UTF-8", "secret, UTF-16, it is not UTF-8",
        "'', UTF-8, the file is empty"})
    void namesTheCause(String text, String charset, String cause) throws Exception {
        var file = save(text, charset);
        assertThatThrownBy(() -> PasswordFile.read(file, warnings::add))
                .hasMessageStartingWith("cannot read a password from " + file + ": " + cause);
    }

    private Path save(String text, String charset) throws Exception {
        return Files.writeString(folder.resolve("password"), text, Charset.forName(charset));
    }
}
