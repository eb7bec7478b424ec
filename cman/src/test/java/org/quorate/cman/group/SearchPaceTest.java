package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchPaceTest {
    private final SearchPace pace = new SearchPace();

    @ParameterizedTest(name = "all nodes are members: {0}")
    @CsvSource({"true, 8", "false, 100"})
    void restsOnlyWhileAllNodesAreMembers(boolean complete, int rounds) {
        assertThat(made(100, complete)).isEqualTo(rounds);
    }

    @Test
    void answersAOneSidedPartitionAtOnceAndAtTheFullPace() {
        made(10, true);

        assertThat(pace.alert()).isTrue();
        for (int heard = 0; heard < 10; heard++) {
            assertThat(made(3, true)).isEqualTo(3);
            assertThat(pace.alert()).as("two nodes must not answer each other without end").isFalse();
        }
    }

    private long made(int rounds, boolean complete) {
        return IntStream.range(0, rounds).filter(_ -> pace.next(complete)).count();
    }
}
