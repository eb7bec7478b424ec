package org.quorate.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values of {@code unix_socket_directories} that PostgreSQL accepts. */
class SocketFoldersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                          | ''
            '  '                        | ''
            /var/run/postgresql, /tmp   | /var/run/postgresql+/tmp
            ' .,/with a blank , @name ' | .+/with a blank+@name
            '"/a, b" , " /c""d",/e"f'   | /a, b+ /c"d+/e"f
            """)
    void splitsAsPostgresqlDoes(String list, String folders) {
        assertThat(String.join("+", StaleLocks.folders(list))).isEqualTo(folders);
    }
}
