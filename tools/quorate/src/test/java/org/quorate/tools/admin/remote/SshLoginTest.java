package org.quorate.tools.admin.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshLoginTest {
    /** Stands in for ssh: prints a banner, and runs its last argument here, with a sudo that only complains. */
    private static final String CLIENT = """
            echo 'Access is denied to all but staff.' >&2
            %s
            for line; do :; done
            eval "set -- $line"
            shift 4
            echo 'sudo: unable to resolve host node2' >&2
            exec "$@"
            """;

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        : | exit 3                                                   | exit status 3
        : | echo it is down; exit 1                                  | it is down
        : | echo 'ERROR: no disk' >&2; echo 'Usage: x' >&2; exit 1   | no disk
        echo 'Host key verification failed.' >&2; exit 255 | true | Host key verification failed. Log in once .*
        """)
    void theReasonIsNeverTheBanner(String login, String script, String reason) {
        var ssh = new SshLogin("node2", List.of("sh", "-c", CLIENT.formatted(login), "ssh"), Optional.empty());
        assertThat(ssh.run(script, "", Duration.ofMinutes(1)).reason()).matches(reason);
    }
}
