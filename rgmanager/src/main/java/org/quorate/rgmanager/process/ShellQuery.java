package org.quorate.rgmanager.process;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.system.ChildProcess;

/**
 * Asks a child process about a service's files or units. Such a file may be on storage that hangs, and a forced unmount
 * kills whoever has it open; neither must happen to the daemon.
 */
final class ShellQuery {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String SETTINGS = "exec 2> /dev/null; PATH=/usr/sbin:/usr/bin:/sbin:/bin; ";

    private ShellQuery() {}

    /**
     * What a script prints, with the arguments from {@code $0} on. Returns only when the shell is gone, so that a
     * caller cannot pile up children that hang.
     */
    static String ask(String script, List<String> arguments) throws IOException, InterruptedException {
        var command = Stream.concat(Stream.of("/bin/sh", "-c", SETTINGS + script), arguments.stream()).toList();
        var child = ChildProcess.spawn(new ProcessBuilder(command).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true));
        var output = new ByteArrayOutputStream();
        child.copyOutputTo(output);
        child.await(LIMIT);
        child.process().waitFor();
        return output.toString(StandardCharsets.UTF_8);
    }
}
