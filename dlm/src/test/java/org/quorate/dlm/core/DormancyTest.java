package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.core.ScriptedCluster.lock;
import static org.quorate.dlm.core.ScriptedCluster.unlock;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.dlm.LockMode;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;

/** What cmand is told for its watchdog. Only node 1's cmand answers, so only its lockspace is in use. */
class DormancyTest {
    private final ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.USUAL);
    /** The number of node 1's latest HoldState. */
    private long asked = 1;

    @BeforeEach
    void holdALock() {
        cluster.feed(1, new LockEvent.StateHeld(asked));
        cluster.ask(1, lock(1, "a", LockMode.EX));
        assertThat(cluster.results()).containsExactly("1 GRANTED");
    }

    private void beginEpoch(boolean quorate) {
        cluster.beginEpoch(quorate);
        cluster.deliver(Integer.MAX_VALUE);
    }

    private List<Boolean> dormancies() {
        return cluster.take(LockEffect.HoldState.class).stream().map(LockEffect.HoldState::dormant).toList();
    }

    @Test
    void beginsWithTheLastUnlockWithoutQuorum() {
        beginEpoch(false);
        assertThat(dormancies()).as("nodes 2 and 3").containsExactly(true, true);

        cluster.ask(1, unlock(1));

        assertThat(dormancies()).containsExactly(true);
    }

    @Test
    void aRequestFromBeforeTheLossOfQuorumCountsAsALock() {
        cluster.ask(2, lock(1, "a", LockMode.EX));

        beginEpoch(false);

        assertThat(dormancies()).as("node 3").containsExactly(true);
    }

    @Test
    void nothingIsGrantedAfterwardsUntilCmandHasAnswered() {
        cluster.ask(1, unlock(1));
        beginEpoch(false);
        cluster.feed(1, new LockEvent.StateHeld(++asked));
        cluster.ask(1, lock(2, "b", LockMode.EX));
        cluster.results();

        beginEpoch(true);
        assertThat(cluster.results()).isEmpty();

        cluster.feed(1, new LockEvent.StateHeld(++asked));
        assertThat(cluster.results()).containsExactly("2 GRANTED");
    }
}
