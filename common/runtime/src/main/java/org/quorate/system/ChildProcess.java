package org.quorate.system;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A child process that can be given a time limit and killed with everything it started: an agent, an event script, a
 * notification. Any thread may use it.
 *
 * <p>The limit needs no cooperation. It holds if a process sleeps in the kernel and cannot be killed, and if a
 * background process keeps a pipe open.
 */
public final class ChildProcess {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** How long killed processes are waited for, as in RHCS; one that hangs in the kernel does not die. */
    private static final Duration AFTER_KILL = Duration.ofSeconds(1);
    /** The pause after empty pipes doubles up to this. The child's exit ends a pause at once. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(1);
    private static final int SIGCONT = 18;
    private static final int SIGSTOP = 19;

    private final Process process;
    private final ProcessSession session;
    private final List<ChildOutput> outputs = new CopyOnWriteArrayList<>();

    /** A child may have started, but there was no thread to wait for it. */
    public static final class Unobserved extends IOException {
        private static final long serialVersionUID = 1;

        Unobserved(OutOfMemoryError refused) {
            super("no thread can wait for its process", refused);
        }
    }

    /** Takes charge of a process that was started in the caller's session. */
    public ChildProcess(Process process) {
        this.process = process;
        session = ProcessSession.of(process.toHandle());
    }

    /**
     * Starts a command in a session of its own, so that a kill also finds children whose parent has exited. A program
     * that cannot be executed then shows as exit status 126 or 127 of setsid(1).
     *
     * @throws IOException when no process can be started
     */
    public static ChildProcess start(ProcessBuilder builder) throws IOException {
        var command = builder.command();
        var session = Files.isExecutable(SETSID) ? List.of(SETSID.toString()) : List.<String>of();
        builder.command(Stream.of(OomScore.reset(), session, command).flatMap(List::stream).toList());
        try {
            // Java starts its waiting thread after the child, and loses the child if that fails.
            Shortage.requireSpareProcesses();
            return new ChildProcess(builder.start());
        } catch (OutOfMemoryError refused) {
            throw new Unobserved(refused);
        } finally {
            builder.command(command);
        }
    }

    /**
     * Like {@link #start}, for a daemon that runs thousands of commands: each takes several milliseconds less, and the
     * first a tenth of a second more. That holds if the input is a file and both outputs go to one pipe or the end of
     * one file. A pipe must be {@linkplain #copyOutputTo copied}.
     *
     * @throws IOException when no process can be started
     */
    public static ChildProcess spawn(ProcessBuilder builder) throws IOException {
        var command = builder.command();
        Optional<Process> spawned;
        try {
            spawned = SpawnedProcess.start(builder.command(
                    Stream.concat(OomScore.reset().stream(), command.stream()).toList()));
        } finally {
            builder.command(command);
        }
        // The usual way also runs scripts without an interpreter line, and says why a program cannot be run.
        return spawned.isPresent() ? new ChildProcess(spawned.get()) : start(builder);
    }

    /** The process itself. */
    public Process process() {
        return process;
    }

    /**
     * Writes its standard input and closes it, in the background: a child that does not read blocks nobody.
     *
     * @param unread called if the child closed its input first
     */
    public void feed(String input, Consumer<IOException> unread) {
        // Not a virtual thread: blocked on a pipe, that would keep one of the few carriers.
        Thread.ofPlatform().daemon().name("child-input-" + process.pid()).start(() -> {
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                unread.accept(closed);
            }
        });
    }

    /** Makes {@link #await} copy its standard output to a sink, and close the sink at the end. */
    public void copyOutputTo(OutputStream sink) {
        outputs.add(new ChildOutput(process.getInputStream(), sink));
    }

    /** Like {@link #copyOutputTo}, for its standard error. */
    public void copyErrorsTo(OutputStream sink) {
        outputs.add(new ChildOutput(process.getErrorStream(), sink));
    }

    /**
     * Waits for its exit, and kills it at the limit. If it exits in time, its background processes are left running,
     * and what they write later is lost. Returns at most a second after the limit.
     *
     * @return the exit status; empty if the limit passed
     * @throws InterruptedException if the caller is interrupted; the child is killed then
     */
    public OptionalInt await(Duration limit) throws InterruptedException {
        return await(limit, () -> Duration.ZERO);
    }

    /**
     * The same with a limit that can move.
     *
     * @param extension asked whenever the time is over; the child is killed once that gives no more
     */
    public OptionalInt await(Duration limit, Supplier<Duration> extension) throws InterruptedException {
        try {
            var left = limit;
            while (!exitsWithin(TimeUnit.NANOSECONDS.convert(left))) {
                left = extension.get();
                if (!left.isPositive()) {
                    killAndWait();
                    return OptionalInt.empty();
                }
            }
            return OptionalInt.of(process.exitValue());
        } catch (InterruptedException interrupted) {
            kill();
            throw interrupted;
        } finally {
            copyAvailable();
            outputs.forEach(ChildOutput::close);
        }
    }

    private boolean exitsWithin(long limitNanos) throws InterruptedException {
        long began = System.nanoTime();
        long pause = outputs.isEmpty() ? limitNanos : SHORTEST_PAUSE.toNanos();
        for (long left = limitNanos; left > 0; left = limitNanos - (System.nanoTime() - began)) {
            if (process.waitFor(Math.min(pause, left), TimeUnit.NANOSECONDS)) {
                return true;
            }
            pause = copyAvailable() ? SHORTEST_PAUSE.toNanos() : Math.min(pause, LONGEST_PAUSE.toNanos() / 2) * 2;
        }
        return !process.isAlive();
    }

    private boolean copyAvailable() {
        boolean any = false;
        for (ChildOutput output : outputs) {
            any |= output.copyAvailable();
        }
        return any;
    }

    /** Stops its process group, or lets that go on. */
    public void freeze(boolean frozen) {
        if (process.isAlive()) {
            CLibrary.call("kill", -process.pid(), frozen ? SIGSTOP : SIGCONT);
        }
    }

    /** Sends SIGKILL to it and to everything it started. */
    public void kill() {
        session.kill();
    }

    /** Like {@link #kill}, then waits up to a second for the processes to disappear. */
    public void killAndWait() throws InterruptedException {
        session.kill();
        session.awaitEnd(AFTER_KILL);
    }

    /** The processes that were killed and still exist. Each may yet complete the system call that it sleeps in. */
    public List<ProcessHandle> survivors() {
        return session.survivors();
    }
}
