package org.quorate.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A child process that can be given a time limit and killed with everything it started: an agent, an event script, a
 * notification. Any thread may use it.
 *
 * @param process for its streams; the caller reads or redirects the output
 */
public record ChildProcess(Process process) {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** How long killed processes are waited for, as in RHCS; one that hangs in the kernel does not die. */
    private static final Duration AFTER_KILL = Duration.ofSeconds(1);

    /**
     * Starts a command in a session of its own, so that a kill also finds children whose parent has exited. A program
     * that cannot be executed then shows as exit status 126 or 127 of setsid(1).
     *
     * @throws IOException when no process can be started
     */
    public static ChildProcess start(ProcessBuilder builder) throws IOException {
        var command = builder.command();
        if (Files.isExecutable(SETSID)) {
            builder.command(Stream.concat(Stream.of(SETSID.toString()), command.stream()).toList());
        }
        try {
            return new ChildProcess(builder.start());
        } finally {
            builder.command(command);
        }
    }

    /**
     * Writes its standard input and closes it, in the background: a child that does not read blocks nobody.
     *
     * @param unread called if the child closed its input first
     */
    public void feed(String input, Consumer<IOException> unread) {
        Thread.ofVirtual().name("child-input-" + process.pid()).start(() -> {
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                unread.accept(closed);
            }
        });
    }

    /**
     * Waits for its exit, and kills it at the limit. If it exits in time, its background processes are left running.
     *
     * @return the exit status; empty if the limit passed
     * @throws InterruptedException if the caller is interrupted; the child is killed then
     */
    public OptionalInt await(Duration limit) throws InterruptedException {
        try {
            if (process.waitFor(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS)) {
                return OptionalInt.of(process.exitValue());
            }
        } catch (InterruptedException interrupted) {
            kill();
            throw interrupted;
        }
        killAndWait();
        return OptionalInt.empty();
    }

    /** Sends SIGKILL to it and to everything it started. */
    public void kill() {
        ProcessSession.of(process.toHandle()).kill();
    }

    /** Like {@link #kill}, then waits up to a second for the processes to disappear. */
    public void killAndWait() throws InterruptedException {
        var session = ProcessSession.of(process.toHandle());
        session.kill();
        session.awaitEnd(AFTER_KILL);
    }
}
