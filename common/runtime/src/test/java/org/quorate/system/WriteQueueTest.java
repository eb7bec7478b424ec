package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WriteQueueTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final BlockingQueue<String> hanging = new LinkedBlockingQueue<>();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final CountDownLatch disk = new CountDownLatch(1);

    @Test
    void writesInOrderAndTellsTheEndOfEach() {
        var ends = new CopyOnWriteArrayList<Optional<IOException>>();
        try (var queue = WriteQueue.open("test", LONG, hanging::add)) {
            queue.write("a", () -> written.add("a"), ends::add);
            queue.write("b", () -> {
                throw new IOException("full");
            }, ends::add);
            queue.write("c", () -> written.add("c"), ends::add);
            assertThat(queue.flush(LONG)).isTrue();
        }
        assertThat(written).containsExactly("a", "c");
        assertThat(ends).hasSize(3);
        assertThat(ends.get(1).orElseThrow()).hasMessage("full");
        assertThat(hanging).isEmpty();
    }

    @Test
    void coalescesPendingWrites() {
        var ends = new CopyOnWriteArrayList<String>();
        try (var queue = WriteQueue.open("test", LONG, hanging::add)) {
            queue.write("first", () -> await(disk));
            for (int i = 0; i < 3; i++) {
                String state = "state " + i;
                queue.write("file", () -> written.add(state), failure -> ends.add(state));
            }
            disk.countDown();
            assertThat(queue.flush(LONG)).isTrue();
        }
        assertThat(written).containsExactly("state 2");
        assertThat(ends).containsExactly("state 0", "state 1", "state 2");
    }

    @Test
    void saysOnceThatTheDiskHangsAndHoldsUpNobody() throws Exception {
        try (var queue = WriteQueue.open("test", Duration.ofMillis(20), hanging::add)) {
            queue.write("/var/file", () -> await(disk));
            assertThat(hanging.poll(30, TimeUnit.SECONDS)).startsWith("/var/file: the disk write has been blocked");
            queue.write("other", () -> written.add("other"));
            assertThat(queue.flush(Duration.ZERO)).isFalse();
            disk.countDown();
            assertThat(queue.flush(LONG)).isTrue();
        }
        assertThat(written).containsExactly("other");
        assertThat(hanging).isEmpty();
    }

    @Test
    void boundsTheQueueWhileTheDiskHangs() {
        var refused = new CopyOnWriteArrayList<Integer>();
        try (var queue = WriteQueue.open("test", LONG, hanging::add)) {
            queue.write("first", () -> await(disk));
            for (int i = 0; i < 2 * WriteQueue.MOST_WAITING; i++) {
                int number = i;
                queue.write(i, () -> { }, failure -> failure.ifPresent(why -> refused.add(number)));
            }
            assertThat(refused).hasSizeBetween(WriteQueue.MOST_WAITING - 1, WriteQueue.MOST_WAITING);
            disk.countDown();
        }
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
    }
}
