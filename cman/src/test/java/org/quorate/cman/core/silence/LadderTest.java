package org.quorate.cman.core.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.WatchedDaemon;

class LadderTest {
    @ParameterizedTest(name = "{8}")
    @CsvSource(delimiter = '|', textBlock = """
        # token, daemon | awaited, killed at | restart | removal | next | due | because
          10 | RGMANAGER | false |    | POSSIBLE   | POSSIBLE     | RESTART         | 30  | a restart is milder
          10 | RGMANAGER | true  |    | POSSIBLE   | POSSIBLE     | RESTART         | 15  | a recovery waits
          1  | RGMANAGER | true  |    | POSSIBLE   | POSSIBLE     | RESTART         | 15  | a short token is no hurry
          40 | RGMANAGER | true  |    | POSSIBLE   | POSSIBLE     | RESTART         | 60  | these nodes are slow
          10 | FENCED    | false |    | DISTURBING | NEEDLESS     | RESTART         | 120 | dlmd is silent too
          10 | RGMANAGER | false | 30 | POSSIBLE   | POSSIBLE     | REMOVAL         | 120 | no successor has come
          10 | RGMANAGER | true  | 15 | POSSIBLE   | POSSIBLE     | REMOVAL         | 30  | it cannot be killed
          10 | RGMANAGER | false |    | FRUITLESS  | POSSIBLE     | REMOVAL         | 120 | restarts have not helped
          10 | RGMANAGER | true  |    | FRUITLESS  | LOSES_QUORUM | RESTART         | 15  | nothing else is left
          10 | DLMD      | false |    | IMPOSSIBLE | POSSIBLE     | REMOVAL         | 120 | nobody needs it
          10 | DLMD      | true  |    | IMPOSSIBLE | POSSIBLE     | REMOVAL         | 15  | a lock waits
          2  | DLMD      | true  |    | IMPOSSIBLE | POSSIBLE     | REMOVAL         | 6   | locks follow the token
          10 | DLMD      | true  |    | IMPOSSIBLE | LOSES_QUORUM | KEPT_FOR_QUORUM | 15  | all services would stop
          10 | CCSD      | false | 30 | POSSIBLE   | NEEDLESS     | NONE            | 120 | no service needs it
        """)
    void choosesTheMildestRemedy(ArgumentsAccessor row) {
        var silence = new Ladder.Silence(row.get(1, WatchedDaemon.class), Duration.ofSeconds(5), row.getBoolean(2),
                Optional.ofNullable(row.getLong(3)).map(Duration::ofSeconds), row.get(4, Ladder.Restart.class),
                row.get(5, Ladder.Removal.class));

        var judged = new Ladder(Duration.ofSeconds(row.getLong(0))).judge(new NodeName("node1"), silence);

        assertThat(judged.next()).isEqualTo(row.get(6, SilentDaemon.Remedy.class));
        assertThat(judged.dueSeconds()).isEqualTo(row.getLong(7));
    }
}
