package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;

class NotifyProgramsTest {
    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # attributes of notify | installed         | missing
          mail='root'          | usr/sbin/sendmail | ~~
          mail='root'          | usr/lib/sendmail  | ~~
          mail='root'          | tell              | \
            /usr/sbin/sendmail for notifications (install a mail transfer agent)
          program='ROOT/tell'  | tell              | ~~
          program='ROOT/tell'  | usr/sbin/sendmail | executable ROOT/tell for notifications
        """)
    void namesTheProgramThatIsMissing(String attributes, String installed, String missing, @TempDir Path root)
            throws IOException {
        Files.createDirectories(root.resolve(installed).getParent());
        assertThat(Files.createFile(root.resolve(installed)).toFile().setExecutable(true)).isTrue();
        String text = "<cluster><rm><notify " + attributes.replace("ROOT", root.toString()) + "/></rm></cluster>";

        var found = new NotifyPrograms(root).missing(ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow());

        assertThat(String.join("\n", found)).isEqualTo(missing.replace("ROOT", root.toString()));
    }
}
