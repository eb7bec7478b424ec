package org.quorate.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A child process that can be given a time limit and killed with everything it started: an agent, an event script, a
 * notification. Any thread may use it.
 *
 * <p>The limit needs no cooperation. It holds if a process sleeps in the kernel and cannot be killed, and if a
 * background process keeps a pipe open. Only the threads started here touch the pipes, because even closing one waits
 * for whoever is blocked on it.
 */
public final class ChildProcess {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** How long killed processes are waited for, as in RHCS; one that hangs in the kernel does not die. */
    private static final Duration AFTER_KILL = Duration.ofSeconds(1);
    /** How long the rest of the output is waited for. It takes that long only if a background process has the pipe. */
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(1);

    private final Process process;
    private final ProcessSession session;
    private final List<Thread> readers = new CopyOnWriteArrayList<>();

    /** Reads an output of the child to its end. */
    @FunctionalInterface
    public interface OutputReader {
        /** An exception ends the reading, as the end of the output does. */
        void read(InputStream output) throws IOException, InterruptedException;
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
            return new ChildProcess(builder.start());
        } finally {
            builder.command(command);
        }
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
        pipeThread("input", () -> {
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                unread.accept(closed);
            }
        });
    }

    /** Reads its standard output in the background. The reader may still run when {@link #await} has returned. */
    public void readOutput(OutputReader reader) {
        read("output", process.getInputStream(), reader);
    }

    /** Like {@link #readOutput}, for its standard error. */
    public void readErrors(OutputReader reader) {
        read("errors", process.getErrorStream(), reader);
    }

    private void read(String name, InputStream pipe, OutputReader reader) {
        readers.add(pipeThread(name, () -> {
            try (pipe) {
                reader.read(pipe);
            } catch (IOException | InterruptedException ended) {
                // The exit status says whether the child failed.
                return;
            }
        }));
    }

    /** A virtual thread that is blocked on a pipe keeps its carrier, and all virtual threads share few of those. */
    private Thread pipeThread(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name("child-" + name + "-" + process.pid()).start(work);
    }

    /**
     * Waits for its exit and its output, and kills it at the limit. If it exits in time, its background processes are
     * left running. Returns at most two seconds after the limit.
     *
     * @return the exit status; empty if the limit passed
     * @throws InterruptedException if the caller is interrupted; a child that still runs is killed then
     */
    public OptionalInt await(Duration limit) throws InterruptedException {
        boolean exited;
        try {
            exited = process.waitFor(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            kill();
            throw interrupted;
        }
        if (!exited) {
            killAndWait();
        }
        for (Thread reader : readers) {
            reader.join(LAST_OUTPUT.dividedBy(readers.size()));
        }
        return exited ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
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
