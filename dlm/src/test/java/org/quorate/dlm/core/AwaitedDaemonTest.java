package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.core.ScriptedCluster.lock;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.LockMode;

/** The dlmd of node 3 hangs, and node 1 asks for a lock. */
class AwaitedDaemonTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # master | holder | wanted | new epoch | awaited | because
          3      | 3      | PR     | false     | true    | the master does not answer
          2      | 3      | EX     | false     | true    | the holder cannot release its lock
          2      | 3      | PR     | false     | false   | the lock is granted beside that of node 3
          2      | 2      | EX     | false     | false   | the lock waits for another node
          2      | 2      | PR     | true      | true    | nothing is granted before all have reported
          2      | 3      |        | true      | false   | nobody asks for a lock
        """)
    void isAwaitedOnlyIfALockWaitsForIt(int master, int holder, LockMode wanted, boolean newEpoch, boolean awaited,
            String because) {
        var cluster = new ScriptedCluster(ScriptedCluster.USUAL);
        cluster.ask(master, lock(1, "a", LockMode.NL));
        cluster.ask(1, lock(2, "a", LockMode.NL));
        cluster.ask(holder, lock(3, "a", LockMode.PR));
        cluster.hang(3);
        if (newEpoch) {
            cluster.beginEpoch(true);
        }
        if (wanted != null) {
            cluster.ask(1, lock(4, "a", wanted));
        }
        assertThat(Stream.of(1, 2).anyMatch(node -> !cluster.waits(node, 3).awaited().isEmpty())).as(because)
                .isEqualTo(awaited);
    }
}
