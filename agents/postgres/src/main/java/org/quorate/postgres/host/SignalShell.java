package org.quorate.postgres.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.quorate.time.Clock;

/**
 * A shell that sends the signals which Java cannot. It is kept, because clients wait for most signals, and a fork of
 * this process is slow. The shell ends with its input, and so with the supervisor.
 */
final class SignalShell {
    static final List<String> COMMAND = List.of("sh", "-c", "while read -r name pid; do"
            + " kill -s \"$name\" -- \"$pid\" || ! kill -s 0 -- \"$pid\"; printf $?; done 2> /dev/null");
    private static final Duration POLL = Duration.ofMillis(1);

    private final ProcessBuilder builder;
    private final Duration limit;
    /** Empty until the first signal. Somebody may have killed it since. */
    private Optional<Process> shell = Optional.empty();

    SignalShell(ProcessBuilder builder, Duration limit) {
        this.limit = limit;
        this.builder = builder.redirectInput(ProcessBuilder.Redirect.PIPE);
    }

    void send(String name, long pid) throws IOException {
        if (shell.filter(Process::isAlive).isEmpty()) {
            shell = Optional.of(builder.start());
        }
        var orders = shell.orElseThrow().getOutputStream();
        orders.write((name + " " + pid + "\n").getBytes(UTF_8));
        orders.flush();
        if (answer(shell.orElseThrow()) != '0') {
            throw new IOException("cannot send SIG" + name + " to process " + pid);
        }
    }

    /** A pipe has no timed read. A shell that is late is given up, or its answer would count for the next signal. */
    private int answer(Process process) throws IOException {
        var deadline = Clock.MONOTONIC.now().plus(limit);
        while (process.getInputStream().available() == 0 && process.isAlive()) {
            if (!Clock.MONOTONIC.now().isBefore(deadline)) {
                shell = Optional.empty();
                process.destroyForcibly();
                throw new IOException("the shell that sends signals does not answer");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return process.getInputStream().read();
    }
}
