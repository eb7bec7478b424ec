package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cman.core.message.Peer;

class RemindersTest {
    private final Reminders reminders = new Reminders();

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 9, 31, 127})
    void asksFewPeersAtATimeSomeAlwaysAndAllInTheEnd(int count) {
        var missing = IntStream.range(0, count).mapToObj(n -> new Peer("peer" + n)).sorted().toList();
        var ever = new TreeSet<Peer>();
        var always = new TreeSet<>(missing);

        for (int retry = 0; retry <= count / 4; retry++) {
            var asked = reminders.choose(missing, new Peer("peer5a"));
            assertThat(asked).hasSizeLessThanOrEqualTo(8).doesNotHaveDuplicates();
            ever.addAll(asked);
            always.retainAll(asked);
        }

        assertThat(ever).containsExactlyElementsOf(missing);
        assertThat(always).isNotEmpty();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # peers | missing before | now | waits | because
          32    | 31             | 5   | true  | reports of a large view are still arriving
          32    | 5              | 5   | false | nothing has arrived
          5     | 4              | 1   | false | a small view causes no backlog
        """)
    void waitsWhileItIsBehind(int peers, int before, int now, boolean waits, String because) {
        reminders.roundBegan(before);

        assertThat(reminders.isCatchingUp(now, peers)).as(because).isEqualTo(waits);
    }
}
