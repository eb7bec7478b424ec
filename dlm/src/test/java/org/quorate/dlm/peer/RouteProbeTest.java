package org.quorate.dlm.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteProbeTest {
    /** One character for each tick: with {@code +} a ping is answered before the next, with {@code -} it is not. */
    private static RouteProbe after(String ticks) {
        var probe = new RouteProbe();
        boolean owed = false;
        for (char tick : ticks.toCharArray()) {
            if (owed && tick == '+') {
                probe.answered();
                owed = false;
            }
            owed |= probe.tick();
        }
        return probe;
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # this one           | the other             | other is 1 | yields | dead  | because
        ++++++++++++++++++++ | ++++++++++++++++++++  | false      | false  | false | both work
        --                   | ++                    | false      | false  | false | a ping gets one tick
        ---                  | +++                   | false      | true   | false | three ticks are the longest wait
        ------               | ++++++                | false      | true   | true  | it stays silent
        --------             | --------              | false      | false  | false | the peer itself is silent
        ---------            | --------+             | false      | true   | false | the peer has only just resumed
        ++++++++++++++++++++ | ---+++++++++++++++++  | true       | false  | false | link 1 has only just healed
        ++++++++++++++++++++ | ++++++++++++++++++++  | true       | true   | false | link 1 is steady
        """)
    void choosesARoute(String own, String other, boolean otherIsFirst, boolean yields, boolean dead, String because) {
        assertThat(after(own).yieldsTo(after(other), otherIsFirst)).as(because).isEqualTo(yields);
        assertThat(after(own).isDeadBeside(after(other))).as(because).isEqualTo(dead);
    }
}
