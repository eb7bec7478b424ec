package org.quorate.ccsd.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;

/** An update that a change of membership meets: begun anew, or refused; two files never get one number. */
class InterruptedUpdateTest {
    private static final Candidate TWO = Wired.TWO;

    @Test
    void restartsAnUpdateInANewEpoch() {
        var cluster = together(1, 2, 3);
        cluster.ask(1, TWO);
        cluster.epoch(2, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.answers).containsExactly("update from version 1 to 2 is in force on [n1, n2, n3]");
        cluster.ask(1, new Candidate("alpha", 3, "three"));
        cluster.epoch(3, false, 1);
        cluster.deliverAll();
        assertThat(cluster.answers.getLast()).contains("Cluster is not quorate");
    }

    @Test
    void anEpochOfTheSameMembersAtAnyStepOfAnUpdateOnlyDelaysIt() {
        for (int step = 0; step < 40; step++) {
            var cluster = new Wired(1, 2, 3);
            cluster.epoch(1, true, 1, 2, 3);
            cluster.deliverAll();
            cluster.ask(1, TWO);
            cluster.deliver(step);
            cluster.epoch(2, true, 1, 2, 3);
            cluster.deliverAll();
            assertThat(cluster.answers).as("after " + step + " deliveries")
                    .containsExactly("update from version 1 to 2 is in force on [n1, n2, n3]");
            assertThat(cluster.actives()).containsOnly(TWO);
        }
    }

    @Test
    void reservesAVersionThatAnAbsentNodeMayHaveActivated() {
        var cluster = together(1, 2, 3);
        cluster.ask(1, TWO);
        cluster.deliverUntilForceIsTakenBy(1);
        cluster.epoch(2, true, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).as("only node 1 had the last message").containsExactly(2, 1, 1);
        cluster.ask(2, new Candidate("alpha", 2, "other"));
        cluster.deliverAll();
        assertThat(cluster.answers.getLast()).contains("update to version 2 (two) was interrupted",
                "repeat the update with the same file, or raise config_version to 3");
        cluster.ask(2, new Candidate("alpha", 3, "three"));
        cluster.deliverAll();
        cluster.epoch(3, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(3, 3, 3);
    }

    @Test
    void noLaterUpdateThatIsGivenUpSetsThatNumberFree() {
        for (int step = 0; step < 30; step++) {
            var cluster = new Wired(1, 2, 3);
            cluster.epoch(1, true, 1, 2, 3);
            cluster.deliverAll();
            cluster.ask(1, TWO);
            cluster.deliverUntilForceIsTakenBy(1);
            cluster.epoch(2, true, 2, 3);
            cluster.deliverAll();
            cluster.ask(2, new Candidate("alpha", 3, "three"));
            cluster.deliver(step);
            cluster.diskFull.add(3);
            cluster.epoch(3, true, 2, 3);
            cluster.deliverAll();
            cluster.diskFull.clear();
            cluster.ask(2, new Candidate("alpha", 2, "other"));
            cluster.deliverAll();
            assertThat(cluster.actives()).as("after " + step + " deliveries")
                    .doesNotContain(new Candidate("alpha", 2, "other"));
        }
    }

    @Test
    void theSameFileCompletesAnInterruptedUpdate() {
        var cluster = together(1, 2, 3);
        cluster.ask(1, TWO);
        cluster.deliverUntilForceIsTakenBy(1);
        cluster.epoch(2, true, 2, 3);
        cluster.ask(3, TWO);
        cluster.deliverAll();
        cluster.epoch(3, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.actives()).containsOnly(TWO);
    }

    @Test
    void neitherHalfOfTwoNodesCutApartMakesAVersionBeforeTheOtherIsFenced() {
        var cluster = together(1, 2);
        cluster.cutApart(2);
        cluster.ask(1, TWO);
        cluster.ask(2, new Candidate("alpha", 2, "mine"));
        cluster.tryOut(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.answers).hasSize(3).allMatch(answer -> answer.contains("failed but may still be quorate"));
        assertThat(cluster.answers).anyMatch(answer -> answer.endsWith("run fence_ack_manual n2"))
                .anyMatch(answer -> answer.endsWith("run fence_ack_manual n1"));
        assertThat(cluster.versions()).containsExactly(1, 1);

        cluster.fenced(1, 2, 1);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.answers.getLast()).as("an earlier failure is settled, not this").contains(
                "may still be quorate");
        cluster.fenced(1, 2, 2);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(2, 1);
    }

    @Test
    void refusesAnUpdateThatAPartitionAborted() {
        var cluster = together(1, 2);
        cluster.ask(1, TWO);
        cluster.deliver(3);
        cluster.cutApart(2);
        cluster.deliverAll();
        assertThat(cluster.answers).singleElement().asString().contains("n2 failed but may still be quorate");
        assertThat(cluster.versions()).containsExactly(1, 1);
    }

    @Test
    void isolatedInitiatorDoesNotReportSuccess() {
        var cluster = together(1, 2, 3);
        cluster.ask(1, TWO);
        cluster.deliverUntilForceIsTakenBy(1);
        cluster.epoch(2, false, 1);
        cluster.deliverAll();
        assertThat(cluster.answers).singleElement().asString().contains("in force here, and perhaps nowhere else");
    }

    @Test
    void twoNodePartitionAnswersOnlyAfterFencing() {
        var cluster = together(1, 2);
        cluster.ask(1, TWO);
        cluster.deliverUntilForceIsTakenBy(1);
        cluster.cutApart(2);
        cluster.deliverAll();
        assertThat(cluster.answers).isEmpty();
        cluster.fenced(1, 2, 2);
        cluster.deliverAll();
        assertThat(cluster.answers).containsExactly("update from version 1 to 2 is in force on [n1]");
    }

    @Test
    void majorityDoesNotWaitForFencingOfAMinority() {
        var cluster = together(1, 2, 3);
        cluster.epoch(2, true, 2, List.of(new Victim(new NodeId(3), new NodeName("n3"), 2)), 1, 2);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(2, 2, 1);
    }

    /** Members of one quorate cluster that have heard of each other. */
    private static Wired together(int... nodes) {
        var cluster = new Wired(nodes);
        cluster.epoch(1, true, nodes);
        cluster.deliverAll();
        return cluster;
    }
}
