package org.quorate.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.Instance.Role;

class RoleEndpointTest {
    /** The paths mean what they do in Patroni's REST API. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # path      | only server | primary | replica | lagging replica | no server
        /           | 200         | 200     | 503     | 503             | 503
        /primary    | 200         | 200     | 503     | 503             | 503
        /primary/   | 200         | 200     | 503     | 503             | 503
        /master     | 200         | 200     | 503     | 503             | 503
        /leader     | 200         | 200     | 503     | 503             | 503
        /read-write | 200         | 200     | 503     | 503             | 503
        /replica    | 503         | 503     | 200     | 503             | 503
        /readers    | 200         | 503     | 200     | 503             | 503
        /read-only  | 200         | 200     | 200     | 503             | 503
        /health     | 200         | 200     | 200     | 200             | 503
        /switchover | 404         | 404     | 404     | 404             | 404
        """)
    void answersByTheRole(String path, int alone, int primary, int replica, int lagging, int none) {
        assertThat(Stream.of(Role.PRIMARY_FOR_ALL, Role.PRIMARY, Role.REPLICA, Role.RUNNING, Role.NONE)
                .map(role -> RoleEndpoint.status(path, role))).containsExactly(alone, primary, replica, lagging, none);
    }
}
