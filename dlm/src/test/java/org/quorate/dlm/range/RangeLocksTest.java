package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.range.RangeRequest.EAGAIN;
import static org.quorate.dlm.range.RangeRequest.EINTR;
import static org.quorate.dlm.range.RangeRequest.EINVAL;
import static org.quorate.dlm.range.RangeRequest.ENOENT;
import static org.quorate.dlm.range.RangeRequest.ENOLCK;
import static org.quorate.dlm.range.RangeRequest.cancel;

import org.junit.jupiter.api.Test;
import org.quorate.dlm.range.RangeEffect.Answer;
import org.quorate.dlm.range.ScriptedNodes.Answered;
import org.quorate.protocol.cman.NodeId;

/** Single cases on three nodes, each with one process. Node 1 is the master. */
class RangeLocksTest {
    private static final int SPACE = 7;
    private static final long FILE = 100;
    private static final long OWNER = 0xffff_8880_0000_1000L;
    private static final int PID = 42;
    private static final int LIMIT = 4;

    private final ScriptedNodes nodes = new ScriptedNodes(LIMIT, 1, 2, 3);

    @Test
    void locksOutliveTheirMaster() {
        nodes.ask(1, write(0, 9));
        nodes.ask(3, write(10, 19));
        nodes.ask(2, waitFor(0, 9));
        nodes.change(2, 3);
        assertThat(nodes.answers()).containsExactly(answered(2, waitFor(0, 9), 0));
        assertThat(nodes.result(2, write(19, 19))).isEqualTo(-EAGAIN);
    }

    @Test
    void nothingIsGrantedWhileStoppedOrWhileAReportIsMissing() {
        nodes.node(1).stop();
        assertThat(nodes.ask(1, write(0, 0))).isEmpty();
        assertThat(nodes.ask(2, write(1, 1))).isEmpty();
        nodes.nextTerm();
        nodes.run(2, 1, 2, 3);
        nodes.deliver();
        nodes.node(1).stop();
        nodes.run(1, 1, 2, 3);
        nodes.deliver();
        assertThat(nodes.answers()).isEmpty();
        assertThat(nodes.node(1).awaited()).containsExactly(new NodeId(3));
        assertThat(nodes.node(2).awaited()).containsExactly(new NodeId(1));

        nodes.run(3, 1, 2, 3);
        nodes.deliver();
        assertThat(nodes.answers()).containsExactly(answered(2, write(1, 1), 0), answered(1, write(0, 0), 0));
        assertThat(nodes.node(1).awaited()).isEmpty();
        assertThat(nodes.node(2).awaited()).isEmpty();
    }

    @Test
    void aDowngradeWhoseOfferIsLostFreesNothing() {
        nodes.ask(2, write(0, 9));
        nodes.begin(2, read(0, 19));
        nodes.deliver(2, 1);
        nodes.begin(1, read(0, 0));
        assertThat(nodes.answers()).isEmpty();
        assertThat(nodes.node(1).awaited()).containsExactly(new NodeId(2));

        nodes.change(1, 2, 3);
        assertThat(nodes.answers()).containsExactly(answered(1, read(0, 0), -EAGAIN), answered(2, read(0, 19), 0));
    }

    @Test
    void aDowngradeThatHasReturnedRefusesNoReader() {
        nodes.ask(2, write(0, 9));
        nodes.begin(2, read(0, 9));
        nodes.deliver(2, 1);
        nodes.deliver(1, 2);
        assertThat(nodes.answers()).containsExactly(answered(2, read(0, 9), 0));
        nodes.begin(1, read(0, 9));
        nodes.deliver();
        assertThat(nodes.answers()).containsExactly(answered(1, read(0, 9), 0));
    }

    @Test
    void anUnlockWhoseAnswerIsLostStaysDone() {
        nodes.ask(2, write(0, 9));
        nodes.ask(1, waitFor(0, 9));
        nodes.begin(2, unlock(0, 9));
        nodes.deliver(2, 1);
        assertThat(nodes.answers()).containsExactly(answered(1, waitFor(0, 9), 0));
        nodes.change(1, 2, 3);
        assertThat(nodes.answers()).containsExactly(answered(2, unlock(0, 9), 0));
        assertThat(nodes.result(1, write(0, 9))).isZero();
        assertThat(nodes.result(2, write(0, 9))).isEqualTo(-EAGAIN);
    }

    @Test
    void aCloseThatCrossesAnOfferLeavesTheNewLock() {
        nodes.ask(2, write(20, 20));
        nodes.begin(2, waitFor(0, 9));
        nodes.deliver(2, 1);
        assertThat(nodes.ask(2, close())).containsExactly(answered(2, waitFor(0, 9), 0));
        assertThat(nodes.result(3, write(0, 0))).isEqualTo(-EAGAIN);
        assertThat(nodes.result(3, write(20, 20))).isZero();
    }

    @Test
    void aWaiterOutlivesACloseByAnotherThread() {
        waitBehindNode3WithARange();
        assertThat(nodes.ask(2, close())).isEmpty();
        assertThat(nodes.ask(3, close())).containsExactly(answered(2, waitFor(0, 9), 0));
    }

    @Test
    void aKilledWaiterWithRangesEndsWithTheSecondClose() {
        waitBehindNode3WithARange();
        nodes.ask(2, close());
        assertThat(nodes.ask(2, close())).containsExactly(answered(2, waitFor(0, 9), -EINTR));
        assertThat(nodes.ask(3, close())).isEmpty();
    }

    @Test
    void aKilledWaiterEndsIfAnotherThreadGetsALockBetweenTheCloses() {
        waitBehindNode3WithARange();
        nodes.begin(2, write(30, 30));
        assertThat(nodes.ask(2, close())).containsExactly(answered(2, write(30, 30), 0));
        assertThat(nodes.ask(2, close())).containsExactly(answered(2, waitFor(0, 9), -EINTR));
    }

    @Test
    void aKilledWaiterEndsIfAnotherThreadHasJustUnlockedTheLastRange() {
        waitBehindNode3WithARange();
        nodes.ask(2, close());
        assertThat(nodes.ask(2, unlock(20, 20)))
                .containsExactly(answered(2, waitFor(0, 9), -EINTR), answered(2, unlock(20, 20), 0));
    }

    @Test
    void aKilledWaiterWithoutRangesEndsAtOnceAndAlone() {
        var ofOtherProcess = RangeRequest.lock(SPACE, FILE, OWNER, PID + 1, 0, 9, true, true);
        nodes.ask(3, write(0, 9));
        nodes.ask(2, waitFor(0, 9));
        nodes.ask(2, ofOtherProcess);
        assertThat(nodes.ask(2, close())).containsExactly(answered(2, waitFor(0, 9), -EINTR));
        assertThat(nodes.ask(3, close())).containsExactly(answered(2, ofOtherProcess, 0));
    }

    @Test
    void aWaiterIsCancelledWhileTheLockspaceIsStopped() {
        waitBehindNode3WithARange();
        nodes.node(2).stop();
        assertThat(nodes.result(2, cancel(waitFor(0, 9)))).isZero();
        nodes.change(1, 2, 3);
        assertThat(nodes.ask(3, close())).isEmpty();
    }

    @Test
    void aCancelAfterTheGrantFindsNothingEvenIfAnEqualRequestWaited() {
        waitBehindNode3WithARange();
        nodes.ask(2, waitFor(0, 9));
        nodes.begin(3, close());
        nodes.deliver(3, 1);
        nodes.deliver(1, 2);
        assertThat(nodes.ask(2, cancel(waitFor(0, 9)))).containsExactly(answered(2, waitFor(0, 9), 0),
                answered(2, waitFor(0, 9), 0), answered(2, cancel(waitFor(0, 9)), -ENOENT));
    }

    @Test
    void waitersAreServedInOrderAndBeforeNewRequests() {
        nodes.ask(1, write(0, 9));
        nodes.ask(3, waitFor(0, 9));
        nodes.ask(2, waitFor(0, 9));
        nodes.begin(1, close());
        assertThat(nodes.ask(1, write(0, 9)))
                .containsExactly(answered(3, waitFor(0, 9), 0), answered(1, write(0, 9), -EAGAIN));
    }

    @Test
    void unknownOperationsAndEmptyRangesFailInTheirTurn() {
        var unknown = new RangeRequest(2, 0, 9, false, false, 0, PID, 0, 0, SPACE, FILE, 0, 0, OWNER);
        nodes.begin(2, write(0, 0));
        nodes.begin(2, unknown);
        nodes.begin(2, waitFor(-1, 0));
        assertThat(nodes.ask(2, write(1, 0))).containsExactly(answered(2, waitFor(-1, 0), -EINVAL),
                answered(2, write(0, 0), 0), answered(2, unknown, -EINVAL), answered(2, write(1, 0), -EINVAL));
    }

    @Test
    void anUnmountAnswersOpenAndLaterRequests() {
        waitBehindNode3WithARange();
        var leaving = nodes.node(2);
        nodes.begin(2, write(30, 30));
        nodes.begin(2, unlock(20, 20));
        nodes.leave(2);
        assertThat(nodes.answers()).containsExactly(answered(2, write(30, 30), -ENOLCK),
                answered(2, unlock(20, 20), 0), answered(2, waitFor(0, 9), -ENOLCK));
        assertThat(leaving.asked(waitFor(0, 9))).containsExactly(new Answer(waitFor(0, 9).answered(-ENOLCK)));
        assertThat(leaving.asked(close())).isEmpty();
    }

    @Test
    void rangesAndWaitersCountTowardsTheLimitOfTheirNode() {
        waitBehindNode3WithARange();
        nodes.ask(2, write(30, 39));
        nodes.ask(2, write(50, 50));
        assertThat(nodes.result(2, write(60, 60))).isEqualTo(-ENOLCK);
        assertThat(nodes.result(2, waitFor(60, 60))).isEqualTo(-ENOLCK);
        assertThat(nodes.result(2, read(35, 35))).as("a downgrade that splits").isEqualTo(-ENOLCK);
        assertThat(nodes.result(3, read(35, 35))).isEqualTo(-EAGAIN);
        assertThat(nodes.result(3, write(60, 60))).as("another node").isZero();
        assertThat(nodes.result(2, write(51, 51))).as("a lock that merges").isZero();
        assertThat(nodes.ask(3, close())).containsExactly(answered(2, waitFor(0, 9), 0));
        nodes.ask(2, unlock(20, 20));
        assertThat(nodes.result(2, write(60, 60))).isZero();
    }

    @Test
    void unlocksSplitRangesUpToTwiceTheLimit() {
        nodes.ask(2, write(0, 99));
        for (int hole = 1; hole < 2 * LIMIT; hole++) {
            assertThat(nodes.result(2, unlock(2 * hole, 2 * hole))).isZero();
        }
        assertThat(nodes.result(2, unlock(50, 50))).isEqualTo(-ENOLCK);
        assertThat(nodes.result(3, write(50, 50))).isEqualTo(-EAGAIN);
        nodes.ask(2, close());
        assertThat(nodes.result(3, write(0, 99))).isZero();
    }

    private void waitBehindNode3WithARange() {
        nodes.ask(3, write(0, 9));
        nodes.ask(2, write(20, 20));
        assertThat(nodes.ask(2, waitFor(0, 9))).isEmpty();
    }

    private static Answered answered(int node, RangeRequest request, int result) {
        return new Answered(node, request.answered(result));
    }

    private static RangeRequest read(long start, long end) {
        return RangeRequest.lock(SPACE, FILE, OWNER, PID, start, end, false, false);
    }

    private static RangeRequest write(long start, long end) {
        return RangeRequest.lock(SPACE, FILE, OWNER, PID, start, end, true, false);
    }

    private static RangeRequest waitFor(long start, long end) {
        return RangeRequest.lock(SPACE, FILE, OWNER, PID, start, end, true, true);
    }

    private static RangeRequest unlock(long start, long end) {
        return RangeRequest.unlock(SPACE, FILE, OWNER, PID, start, end);
    }

    private static RangeRequest close() {
        return RangeRequest.close(SPACE, FILE, OWNER, PID);
    }
}
