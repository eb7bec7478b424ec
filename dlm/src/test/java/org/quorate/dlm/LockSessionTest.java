package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.api.dlm.LockMode.EX;
import static org.quorate.api.dlm.LockMode.PR;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.dlm.LockSession;
import org.quorate.wire.RefusedException;

/** Sessions on real dlmds; they end with their daemons. */
@Timeout(60)
class LockSessionTest {
    private static final Duration BRIEFLY = Duration.ofMillis(50);

    @TempDir
    private Path directory;
    private ThreeDaemons daemons;

    @BeforeEach
    void start() throws Exception {
        daemons = new ThreeDaemons(directory);
    }

    @AfterEach
    void stop() throws IOException {
        daemons.close();
    }

    private LockSession session(int node, int cached) throws Exception {
        return LockSession.open(daemons.socket(node), "test", cached, _ -> { });
    }

    @ParameterizedTest(name = "cache of {0}")
    @ValueSource(ints = {0, 1, 8})
    void threadsAndNodesExcludeEachOther(int cached) throws Exception {
        var sessions = List.of(session(1, cached), session(2, cached), session(3, cached));
        var counters = new int[3];
        var work = IntStream.range(0, 9).<Callable<Void>>mapToObj(thread -> () -> {
            for (int i = 0; i < 150; i++) {
                try (var _ = sessions.get(thread % 3).acquire("counter" + i % 3, EX)) {
                    int read = counters[i % 3];
                    Thread.yield();
                    counters[i % 3] = read + 1;
                }
            }
            return null;
        }).toList();
        try (var threads = Executors.newCachedThreadPool()) {
            for (var done : threads.invokeAll(work)) {
                done.get();
            }
        }
        assertThat(counters).containsOnly(450);
    }

    @Test
    void yieldsACachedLockOnlyWhenItIsNotInUse() throws Exception {
        var caching = session(1, 8);
        var other = session(2, 0);
        caching.acquire("idle", EX).close();
        var used = caching.acquire("used", EX);
        other.acquire("idle", EX).close();
        assertThat(other.tryAcquire("used", PR, BRIEFLY)).isEmpty();
        var waiting = other.acquireAsync("used", PR);
        used.close();
        waiting.get().close();
    }

    @Test
    void cancellingWithdrawsOneRequestAndKeepsOtherLocks() throws Exception {
        var one = session(1, 0);
        var two = session(2, 0);
        var held = one.acquire("a", EX);
        two.acquire("b", EX);
        two.acquireAsync("a", EX).cancel(true);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> two.acquire("a", EX)).isInstanceOf(InterruptedException.class);
        held.close();
        two.acquire("a", EX).close();
        assertThat(one.tryAcquire("b", EX, BRIEFLY)).isEmpty();
    }

    @Test
    void servesNothingFromTheCacheOnceDlmdIsGone() throws Exception {
        var ended = new CompletableFuture<String>();
        var session = LockSession.open(daemons.socket(1), "test", 8, ended::complete);
        session.acquire("a", EX).close();
        daemons.stop(1);
        assertThat(ended.get()).isEqualTo("dlmd closed the connection");
        assertThatThrownBy(() -> session.acquire("a", EX)).isInstanceOf(IOException.class);
    }

    @Test
    void refusesInvalidNamesAndGoesOn() throws Exception {
        var session = session(1, 0);
        for (int length : List.of(0, 65, 5000)) {
            assertThatThrownBy(() -> session.acquire("x".repeat(length), EX)).isInstanceOfSatisfying(
                    RefusedException.class, refusal -> assertThat(refusal.refused().code()).isEqualTo("EINVAL"));
        }
        session.acquire("x".repeat(64), EX).close();
    }
}
