package org.quorate.system;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A child that {@link PosixSpawn} has started. Its input is a file, and its errors go where its output goes. Whoever
 * reads its output closes that.
 */
final class SpawnedProcess extends Process {
    private static final long STACK_BYTES = 128 * 1024;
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
    static Optional<Process> start(ProcessBuilder builder) {
        return PosixSpawn.start(builder).map(child -> {
            // Until it is waited for, its pid is its own.
            var process = new SpawnedProcess(ProcessHandle.of(child.pid()).orElseThrow(), child.output());
            WAITERS.execute(() -> {
                process.status = PosixSpawn.awaitExit(process.handle);
                process.exited.countDown();
            });
            return process;
        });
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
