package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionFileTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # the line               | the option       | the warning
        `  a:ip=10.0.0.1  `      | a:ip=10.0.0.1    |
        pdu / a : plug = 1 # top | pdu/a:plug=1     |
        login=admin\t# checked   | login=admin      |
        username = 'admin'       | username=admin   |
        plug="vm # 2"  # mine    | plug=vm # 2      |
        password = s3c#=:/       | password=s3c#=:/ |
        password="s3c # x"       | password=s3c # x |
        ssh_options=-o A=b       | ssh_options=-o A=b |
        `password=s3c `          | password=s3c     | the spaces around the value are ignored
        password= s3c            | password=s3c     | the spaces around the value are ignored
        password='s3c'           | password=s3c     | the quotes around the value are ignored
        password=s3c # x         | password=s3c     | ignored as a comment
        password=1234 # x        | password=1234    | ignored as a comment
        plug=vm # 2              | plug=vm          | ignored as a comment
        plug=vm #2               | plug=vm #2       | is part of the value
        login=u lanplus=1        | login=u lanplus=1 | on a line of its own
        """)
    void readsALineAsItIsMeantOrWarns(String line, String option, String warning) throws IOException {
        for (String end : List.of("", "\n", "\r\n \r\n")) {
            warnings.clear();

            assertThat(read("\uFEFF# a=b\r\n\n  ; c\n" + line + end, false)).containsExactly(option);
            assertThat(warnings).hasSize(warning == null ? 0 : 1)
                    .allSatisfy(said -> assertThat(said).contains("options:4: ", warning).doesNotContain("s3c"));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        s3c              | the line is not
        password: s3c    | the line is not
        -o password=s3c  | the line is not
        password=s3c\tx  | the value has a tab
        """)
    void namesTheLineThatIsWrong(String line, String cause) {
        assertThatThrownBy(() -> read("\n" + line, false)).hasMessageContaining("options:2: " + cause)
                .hasMessageNotContaining("s3c");
    }

    @Test
    void takesTheValuesOfAProgramAsTheyAre() throws IOException {
        assertThat(read("\n  power/password= 'a' # b \n", true)).containsExactly("power/password= 'a' # b ");
        assertThat(warnings).isEmpty();
    }

    private List<String> read(String text, boolean verbatim) throws IOException {
        return OptionFile.read(Files.writeString(folder.resolve("options"), text), verbatim, warnings::add);
    }
}
