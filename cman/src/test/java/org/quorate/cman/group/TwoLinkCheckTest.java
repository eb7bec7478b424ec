package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TwoLinkCheckTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # link 1    | link 2      | down | silent | verdict     | because
        DEAD        | DEAD        | 0    | false  | DEAD        | both say so
        ALIVE       | DEAD        | 0    | true   | ALIVE       | it has not opened the second link
        DEAD        | ALIVE       | 1    | true   | ALIVE       | a firewall rejects on the first
        UNREACHABLE | ALIVE       | 0    | true   | ALIVE       | the first has just been cut
        UNREACHABLE | DEAD        | 1    | false  | DEAD        | the link that is left says so
        DEAD        | UNREACHABLE | 2    | false  | DEAD        | the same on the first
        UNREACHABLE | DEAD        | 0    | true   | DEAD        | one says so and the heartbeats have ended
        DEAD        | UNREACHABLE | 0    | false  | UNREACHABLE | one says so but heartbeats go on
        DEAD        | UNREACHABLE | 1    | false  | UNREACHABLE | only the link that is down says so
        UNREACHABLE | UNREACHABLE | 0    | true   | UNREACHABLE | silence is for the token timeout
        """)
    void oneClosedPortIsNoProof(ProcessCheck first, ProcessCheck second, int down, boolean silent,
            ProcessCheck verdict, String because) throws Exception {
        assertThat(new TwoLinkCheck(() -> first, () -> second, link -> link == down, () -> silent).verdict())
                .as(because).isEqualTo(verdict);
    }
}
