package org.quorate.event.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.Recorded;

class EventRecorderTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aWriteThatHangsHoldsUpNoCallerAndAFloodLeavesRoomForALoss() throws InterruptedException {
        BlockingQueue<List<Recorded>> begun = new LinkedBlockingQueue<>();
        var disk = new Semaphore(0);
        var recorder = new EventRecorder(batch -> {
            begun.add(batch);
            disk.acquireUninterruptibly();
        }, Duration.ofMillis(10));
        var step = new ServiceChanged("service:web", ServiceChanged.Step.STARTED, "n1", false, 1, "");
        var loss = new ClusterEvent.NodeLost("n2", 7, true);
        recorder.recordNow(step);
        assertThat(begun.take()).hasSize(1);

        for (int count = 0; count < 2 * EventRecorder.MOST_WAITING; count++) {
            recorder.record(step);
        }
        recorder.recordNow(loss);
        recorder.recordLast(loss);
        disk.release(2);

        assertThat(begun.take()).map(Recorded::event).endsWith(step, loss, loss)
                .hasSize(EventRecorder.MOST_WAITING - EventRecorder.RESERVED + 2);
    }
}
