package org.quorate.api.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.quorate.time.Clock;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;

/**
 * The fast way to lock and unlock names in one lockspace. For conversions, value blocks and persistent locks use
 * {@link DlmClient}.
 *
 * {@snippet :
 * try (var _ = session.acquire("journal", LockMode.EX)) {
 *     append(entry);
 * }
 * }
 *
 * <p>Thread-safe. Threads exclude each other as nodes do, and locks are not reentrant. With a cache, a released lock
 * stays granted until somebody else waits for it, the cache is full or the node loses quorum.
 */
public final class LockSession implements Closeable {
    private static final LockFlags FORCE = LockFlags.of(LockFlag.FORCEUNLOCK);
    /** How often the background thread looks at a busy session. With a cache, this delays blocking notifications. */
    private static final Duration IDLE_WITH_CACHE = Duration.ofMillis(5);
    private static final Duration IDLE_WITHOUT_CACHE = Duration.ofMillis(25);

    private final ReentrantLock mutex = new ReentrantLock();
    private final String lockspace;
    private final LockCache cache;
    private final SessionLink link;

    /** A granted lock. */
    public final class Grant implements AutoCloseable {
        private final LockCache.Entry entry;
        private boolean released;

        private Grant(LockCache.Entry entry) {
            this.entry = entry;
        }

        /** Releases the lock without waiting for dlmd. Further calls do nothing. */
        @Override
        public void close() {
            mutex.lock();
            try {
                if (!released) {
                    released = true;
                    cache.release(entry);
                }
            } finally {
                mutex.unlock();
            }
        }
    }

    private LockSession(Path socket, String lockspace, int cached) throws IOException {
        this.lockspace = lockspace;
        cache = new LockCache(cached, Clock.MONOTONIC, this::unlock);
        link = new SessionLink(socket, "lock session", mutex, cache::on);
    }

    /**
     * Connects to dlmd and opens a lockspace.
     *
     * @param socket {@code Paths.socket("dlmd")}
     * @param cached the most released locks to keep; 0 turns the cache off
     * @param ended  called once, with the reason, when the session is over: no lock is held any more
     * @throws IOException      if dlmd is not running
     * @throws RefusedException if the name is invalid or the caller lacks permission
     */
    public static LockSession open(Path socket, String lockspace, int cached, Consumer<String> ended)
            throws IOException, RefusedException, InterruptedException {
        var session = new LockSession(socket, lockspace, cached);
        session.mutex.lock();
        try {
            session.link.call(new DlmRequest.WatchQuorum());
            session.link.call(new DlmRequest.OpenLockspace(lockspace, false));
        } catch (IOException | RefusedException | InterruptedException failed) {
            session.close();
            throw failed;
        } finally {
            session.mutex.unlock();
        }
        var idle = cached > 0 ? IDLE_WITH_CACHE : IDLE_WITHOUT_CACHE;
        Thread.ofPlatform().daemon().name("locks-" + lockspace)
                .start(() -> ended.accept(session.link.readWhileIdle(idle)));
        return session;
    }

    /**
     * Waits for a lock. An interrupt withdraws the request.
     *
     * @param name 1 to 64 bytes as UTF-8
     * @throws IOException      if dlmd is gone
     * @throws RefusedException with {@code EINVAL} for an invalid name or mode, {@code ENOMEM} at the node's limit
     */
    public Grant acquire(String name, LockMode mode) throws IOException, RefusedException, InterruptedException {
        return acquire(name, mode, LockFlags.NONE, 0).orElseThrow();
    }

    /** As {@link #acquire}, but empty if dlmd has not granted it within the limit, which is at least 10 ms. */
    public Optional<Grant> tryAcquire(String name, LockMode mode, Duration limit)
            throws IOException, RefusedException, InterruptedException {
        int centis = Math.clamp(Math.ceilDiv(TimeUnit.MILLISECONDS.convert(limit), 10), 1, Integer.MAX_VALUE);
        return acquire(name, mode, LockFlags.of(LockFlag.TIMEOUT), centis);
    }

    /** As {@link #acquire}, on a virtual thread. Cancelling the future, or timing it out, withdraws the request. */
    public CompletableFuture<Grant> acquireAsync(String name, LockMode mode) {
        var result = new CompletableFuture<Grant>();
        var waiter = Thread.ofVirtual().name("lock-" + name).start(() -> {
            try {
                var grant = acquire(name, mode);
                if (!result.complete(grant)) {
                    grant.close();
                }
            } catch (IOException | RefusedException | InterruptedException | RuntimeException failed) {
                result.completeExceptionally(failed);
            }
        });
        result.whenComplete((_, failure) -> {
            if (failure != null && Thread.currentThread() != waiter) {
                waiter.interrupt();
            }
        });
        return result;
    }

    private Optional<Grant> acquire(String name, LockMode mode, LockFlags flags, int centis)
            throws IOException, RefusedException, InterruptedException {
        mutex.lock();
        try {
            link.checkOpen();
            if (cache.isOnProbation(name)) {
                // Any round trip fetches the notifications; without it we would overtake waiters thousands of times.
                link.call(new DlmRequest.WatchQuorum());
            }
            var kept = cache.take(name, mode);
            return kept != null ? Optional.of(new Grant(kept)) : request(cache.create(name, mode), flags, centis);
        } finally {
            mutex.unlock();
        }
    }

    private Optional<Grant> request(LockCache.Entry entry, LockFlags flags, int centis)
            throws IOException, RefusedException, InterruptedException {
        var status = LockStatus.EINPROG;
        try {
            var asked = new DlmRequest.Lock(entry.number, LockResource.of(lockspace, entry.name), entry.mode,
                    entry.keep ? flags : flags.with(LockFlag.QUIET), centis, ValueBlock.ZERO);
            status = ((DlmReply.Completed) link.call(asked)).status();
        } finally {
            if (status != LockStatus.GRANTED) {
                cache.drop(entry);
            }
        }
        if (status != LockStatus.GRANTED && status != LockStatus.ETIMEDOUT) {
            throw new RefusedException(new Refused(status.name(), "cannot lock \"" + entry.name + "\" in " + entry.mode,
                    "use a name of 1 to 64 bytes and a mode from NL to EX"));
        }
        return status == LockStatus.GRANTED ? Optional.of(new Grant(entry)) : Optional.empty();
    }

    private void unlock(LockCache.Entry entry) {
        link.tell(new DlmRequest.Unlock(entry.number, FORCE, ValueBlock.ZERO));
    }

    /** Whether the connection to dlmd is still up, as far as is known. */
    public boolean isOpen() {
        return link.isOpen();
    }

    /** Releases all locks, those in use too. */
    @Override
    public void close() {
        mutex.lock();
        try {
            link.fail(new IOException("the session is closed"));
        } finally {
            mutex.unlock();
        }
    }
}
