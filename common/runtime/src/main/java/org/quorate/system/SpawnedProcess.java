package org.quorate.system;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A child that {@link PosixSpawn} has started. Its input is a file, and its errors go where its output goes. Whoever
 * reads its output closes that.
 */
final class SpawnedProcess extends Process {
    private static final long STACK_BYTES = 128 * 1024;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);
    /** Not virtual threads: blocked in waitpid(2), those would keep the few carriers. */
    private static final Executor WAITERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("process reaper").stackSize(STACK_BYTES).factory());

    private final ProcessHandle handle;
    private final InputStream output;
    private final CountDownLatch exited = new CountDownLatch(1);
    private volatile int status;

    private SpawnedProcess(ProcessHandle handle, InputStream output) {
        this.handle = handle;
        this.output = output;
    }

    /** Starts it as the leader of a new session; empty if {@link PosixSpawn} cannot, in which case nothing has run. */
    static Optional<Process> start(ProcessBuilder builder) throws Shortage {
        var started = new CompletableFuture<Optional<SpawnedProcess>>();
        try {
            // First, because a child without its waiter would run unobserved.
            WAITERS.execute(() -> started.join().ifPresent(SpawnedProcess::reap));
        } catch (OutOfMemoryError refused) {
            throw new Shortage(refused);
        }
        try {
            started.complete(PosixSpawn.start(builder)
                    .map(child -> new SpawnedProcess(handleOf(child.pid()), child.output())));
        } finally {
            started.complete(Optional.empty());
        }
        return started.join().map(Process.class::cast);
    }

    /** Until a child is waited for, its pid is its own. Java misses it only while it has no descriptor for /proc. */
    private static ProcessHandle handleOf(long child) {
        var handle = ProcessHandle.of(child);
        while (handle.isEmpty() && Files.exists(Path.of("/proc", Long.toString(child)))) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            handle = ProcessHandle.of(child);
        }
        return handle.orElseThrow();
    }

    private void reap() {
        status = PosixSpawn.awaitExit(handle);
        exited.countDown();
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return output;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
        exited.await();
        return status;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return !isAlive() || exited.await(timeout, unit);
    }

    @Override
    public boolean isAlive() {
        return exited.getCount() > 0;
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("process " + handle.pid() + " has not exited");
        }
        return status;
    }

    @Override
    public void destroy() {
        handle.destroy();
    }

    @Override
    public Process destroyForcibly() {
        handle.destroyForcibly();
        return this;
    }

    @Override
    public ProcessHandle toHandle() {
        return handle;
    }
}
