package org.quorate.ccsd.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that meet with different configurations: which of them counts. */
class MeetingTest {
    private static final Candidate ONE = Wired.ONE;
    private static final Candidate TWO = Wired.TWO;

    @Test
    void returningNodeFetchesTheNewerVersion() {
        var cluster = new Wired(1, 2, 3);
        cluster.epoch(1, true, 1, 2);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(2, 2, 1);
        cluster.epoch(2, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(2, 2, 2);
    }

    @Test
    void agreedVersionWinsOverAHigherLocalOne() {
        var cluster = new Wired(1, 2, 3);
        cluster.epoch(1, true, 1, 2);
        cluster.deliverAll();
        cluster.begins(3, new Candidate("alpha", 9, "edited"));
        cluster.epoch(2, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.actives()).containsOnly(ONE);
    }

    @Test
    void updateSurvivesRestartsWhileAnOutdatedMemberReturns() {
        var cluster = new Wired(1, 2, 3);
        cluster.epoch(1, true, 1, 2, 3);
        cluster.deliverAll();
        cluster.epoch(2, true, 1, 2);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        assertThat(cluster.answers).containsExactly("update from version 1 to 2 is in force on [n1, n2]");
        cluster.begins(1, TWO);
        cluster.begins(2, TWO);
        cluster.epoch(3, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(2, 2, 2);
    }

    /** A quorum disk or an override makes the new node quorate, in a later epoch than that of the update. */
    @ParameterizedTest(name = "its file has version {0}")
    @CsvSource({"1, 2", "3, 3"})
    void newNodeThatStartedAloneWinsOnlyWithAHigherVersion(int itsVersion, int inForce) {
        var cluster = new Wired(1, 2, 3);
        cluster.epoch(1, true, 1, 2);
        cluster.ask(1, TWO);
        cluster.deliverAll();
        cluster.begins(3, new Candidate("alpha", itsVersion, "copied"));
        cluster.epoch(2, true, 3);
        cluster.deliverAll();
        cluster.epoch(3, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsOnly(inForce);
    }

    @Test
    void firstAgreementGetsAnEpochOnceEveryNodeIsPresent() {
        var cluster = new Wired(1, 2, 3);
        cluster.epoch(1, true, 1, 2);
        cluster.deliverAll();
        assertThat(cluster.recorded()).containsExactly(new Basis(0, true), new Basis(0, true));
        cluster.epoch(2, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.recorded()).hasSize(3).containsOnly(new Basis(2, true));
    }

    @Test
    void withoutQuorumNothingIsTakenOver() {
        var cluster = new Wired(1, 2, 3);
        cluster.begins(2, TWO);
        cluster.epoch(1, false, 1, 2);
        cluster.deliverAll();
        assertThat(cluster.versions()).containsExactly(1, 2, 1);
        cluster.epoch(2, true, 1, 2, 3);
        cluster.deliverAll();
        assertThat(cluster.versions()).as("forming, the highest wins").containsExactly(2, 2, 2);
    }

    @Test
    void differentFilesOfOneVersionAreReported() {
        var cluster = new Wired(1, 2);
        cluster.begins(2, new Candidate("alpha", 1, "edited"));
        cluster.epoch(1, true, 1, 2);
        cluster.deliverAll();
        assertThat(cluster.lines).anySatisfy(line -> assertThat(line).contains("2 configurations of version 1"));
    }
}
