package org.quorate.margin.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Timed;

@Timeout(60)
class PeakReportsTest {
    private final BlockingQueue<List<Long>> sent = new LinkedBlockingQueue<>();

    private static Margin time(long millis, int day) {
        return Margin.ofOne(Timed.ofNode(Timed.Kind.SILENCE, "n2"), new Limit(10_000, "token"), millis, 1000,
                Duration.ofDays(day).toMillis());
    }

    private void take(List<Margin> peaks) {
        sent.add(peaks.stream().map(Margin::longestMillis).toList());
    }

    @Test
    void reportsOnlyANewPeakOfTheDay() throws InterruptedException {
        try (var reports = new PeakReports(this::take, Duration.ZERO).start()) {
            reports.accept(time(3000, 1));
            assertThat(sent.take()).containsExactly(3000L);

            reports.accept(time(2900, 1));
            reports.accept(time(3010, 1));
            reports.accept(time(1000, 2));
            assertThat(sent.take()).containsExactly(1000L);
        }
    }

    @Test
    void keepsTheLongestWhileCcsdHangsAndFails() throws InterruptedException {
        var asked = new Semaphore(0);
        var released = new Semaphore(0);
        var first = new AtomicBoolean(true);
        try (var reports = new PeakReports(peaks -> {
            if (first.getAndSet(false)) {
                asked.release();
                released.acquireUninterruptibly();
                throw new IOException("it has ended");
            }
            take(peaks);
        }, Duration.ZERO).start()) {
            reports.accept(time(8000, 1));
            asked.acquire();
            reports.accept(time(1000, 2));
            released.release();

            assertThat(sent.take()).containsExactly(8000L);
        }
    }

    @Test
    void reportsASlowCallAtItsEnd() throws InterruptedException {
        try (var reports = new PeakReports(this::take, Duration.ofDays(1)).start()) {
            reports.accept(time(8000, 1));
        }
        assertThat(sent.take()).containsExactly(8000L);
    }
}
