package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.core.ScriptedCluster.SPACE;
import static org.quorate.dlm.core.ScriptedCluster.USUAL;
import static org.quorate.dlm.core.ScriptedCluster.lock;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;

class DeadlockSearchTest {
    /** Each request is TRANSACTION:NAME:MODE. Locks are numbered from 1; transactions are spread over the nodes. */
    private static ScriptedCluster after(Tuning tuning, String requests) {
        var cluster = new ScriptedCluster(tuning);
        int number = 0;
        for (var request : requests.split(" ")) {
            var parts = request.split(":");
            int transaction = Integer.parseInt(parts[0]);
            cluster.ask(transaction % 3 + 1, lock(++number, parts[1], LockMode.valueOf(parts[2])));
            cluster.ask(transaction % 3 + 1, new DlmRequest.JoinTransaction(number, transaction));
        }
        cluster.results();
        return cluster;
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            # requests                                              | cancelled | case
            1:a:EX 2:b:EX 2:a:EX 1:b:EX                             | [3]       | the highest transaction loses
            1:a:EX 2:b:EX 3:c:EX 1:b:EX 3:a:EX 2:c:EX               | [5]       | a cycle over three nodes
            1:a:EX 2:b:EX 9:a:EX 2:a:EX 1:b:EX                      | [4]       | a bystander is spared
            1:a:PR 2:b:EX 9:a:EX 2:a:PR 1:b:EX                      | [4]       | a cycle through the queue order
            1:a:EX 2:b:EX 2:a:EX 1:b:EX 3:c:EX 4:d:EX 3:d:EX 4:c:EX | [3, 8]    | two cycles
            1:a:EX 2:b:EX 2:a:EX 3:b:EX                             | []        | a chain is no cycle
            1:a:CR 3:a:PW 2:b:EX 2:a:PR 1:b:EX                      | []        | a compatible holder blocks nobody
            0:a:EX 2:b:EX 2:a:EX 0:b:EX                             | []        | locks outside transactions
            """)
    void cancelsOneRequestOfEachCycle(String requests, String cancelled, String name) {
        for (int node = 1; node <= 3; node++) {
            var cluster = after(USUAL.scaledDown(1, Duration.ofSeconds(1)), requests);
            cluster.beginEpoch(true);
            cluster.ask(node, new DlmRequest.CheckDeadlocks(SPACE));
            assertThat(cluster.replies(DlmReply.Completed.class).stream()
                    .filter(done -> done.status() == LockStatus.EDEADLK).map(DlmReply.Completed::lock).sorted().toList()
                    .toString()).isEqualTo(cancelled);
        }
    }

    @Test
    void searchesByItselfOnlyIfEnabled() {
        var requests = "1:a:EX 2:b:EX 2:a:EX 1:b:EX";
        var enabled = after(USUAL.checkingDeadlocks(Duration.ofSeconds(5)), requests);
        enabled.pass(Duration.ofSeconds(10));
        assertThat(enabled.results()).containsExactly("3 EDEADLK");
        var disabled = after(USUAL, requests);
        disabled.pass(Duration.ofMinutes(1));
        assertThat(disabled.results()).isEmpty();
    }
}
