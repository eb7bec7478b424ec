package org.quorate.postgres.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A shell that sends the signals which Java cannot. It is kept, because clients wait for most signals, and a fork of
 * this process is slow. The shell ends with its input, and so with the supervisor.
 */
final class SignalShell {
    static final List<String> COMMAND = List.of("sh", "-c", "while read -r name pid; do"
            + " kill -s \"$name\" -- \"$pid\" || ! kill -s 0 -- \"$pid\"; printf $?; done 2> /dev/null");

    private final ProcessBuilder builder;
    /** Empty until the first signal. Somebody may have killed it since. */
    private Optional<Process> shell = Optional.empty();

    SignalShell(ProcessBuilder builder) {
        this.builder = builder.redirectInput(ProcessBuilder.Redirect.PIPE);
    }

    void send(String name, long pid) throws IOException {
        if (shell.filter(Process::isAlive).isEmpty()) {
            shell = Optional.of(builder.start());
        }
        var orders = shell.orElseThrow().getOutputStream();
        orders.write((name + " " + pid + "\n").getBytes(UTF_8));
        orders.flush();
        if (shell.orElseThrow().getInputStream().read() != '0') {
            throw new IOException("cannot send SIG" + name + " to process " + pid);
        }
    }
}
