package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.core.ScriptedCluster.lock;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.LockMode;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.protocol.cman.NodeId;

/**
 * Node 3 loses node 1, the master of all resources. Node 1 may go on in another partition and grant them to node 2,
 * before it restarts and comes back to node 3. So its return frees nothing while node 2 is not fenced.
 */
class LostMasterTest {
    /** Enough for every node to be the directory of some. */
    private static final int RESOURCES = 12;

    private final ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.USUAL);

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # node 3 has locks | node 2 stays | quorate alone | returns without quorum | case
          true             | false        | false         | false                  | the return brings quorum
          true             | false        | false         | true                   | quorum comes after the return
          true             | true         | true          | false                  | a pause hides the other partition
          false            | false        | false         | false                  | no lock names the resource
          false            | true         | false         | true                   | node 2 leaves after the return
          false            | true         | true          | false                  | no lock, and a pause
        """)
    void resourcesWaitForVictimsThatWereUnknownWhenTheirMasterWasLost(boolean holds, boolean stays, boolean quorate,
            boolean early, String name) {
        epoch(true, stays ? List.of(1, 2, 3) : List.of(1, 3), List.of(), List.of());
        lockAll(1, 0, LockMode.NL);
        if (holds) {
            lockAll(3, 0, LockMode.NL);
        }
        epoch(quorate, stays ? List.of(2, 3) : List.of(3), List.of(), List.of(1));
        if (early) {
            epoch(false, stays ? List.of(1, 2, 3) : List.of(1, 3), List.of(1), List.of());
        }
        epoch(true, List.of(1, 3), early ? List.of() : List.of(1), List.of(2));
        cluster.results();

        lockAll(3, RESOURCES, LockMode.EX);
        assertThat(cluster.results()).as(name).isEmpty();

        var fenced = new LockEvent.NodeFenced(new NodeId(2), Long.MAX_VALUE);
        List.of(1, 3).forEach(node -> cluster.feed(node, fenced));
        assertThat(cluster.results()).hasSize(RESOURCES).allMatch(result -> result.endsWith(" GRANTED"));
    }

    private void epoch(boolean quorate, List<Integer> members, List<Integer> joined, List<Integer> victims) {
        cluster.beginEpoch(quorate, members, joined, victims);
        cluster.deliver(Integer.MAX_VALUE);
    }

    private void lockAll(int node, int firstNumber, LockMode mode) {
        IntStream.rangeClosed(1, RESOURCES).forEach(i -> cluster.ask(node, lock(firstNumber + i, "r" + i, mode)));
    }
}
