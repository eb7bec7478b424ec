package org.quorate.conga.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # copy                   | deleted
        cluster.conf.bak.3       | true
        cluster.conf.old         | true
        cluster.conf.local-7     | true
        cluster.conf-update      | true
        cluster.conf-interrupted | true
        cluster.conf.mine        | false
        """)
    void purgeDeletesTheCopiesThatOurProgramsLeave(String name, boolean deleted, @TempDir Path folder)
            throws IOException {
        Path file = Files.createFile(folder.resolve("cluster.conf"));
        Path copy = Files.createFile(folder.resolve(name));

        ConfigFile.deleteWithBackups(file);

        assertThat(file).doesNotExist();
        assertThat(Files.notExists(copy)).isEqualTo(deleted);
    }
}
