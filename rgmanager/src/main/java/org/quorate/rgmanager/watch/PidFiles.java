package org.quorate.rgmanager.watch;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.quorate.system.ChildProcess;

/**
 * Reads pid files of services, in a child process. Such a file may be on storage that hangs, and a forced unmount kills
 * whoever has it open; neither must happen to the daemon.
 */
final class PidFiles {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** Merely opening a FIFO or a device can block, or have effects. */
    private static final String READ = "[ -f \"$0\" ] && exec head -c 64 \"$0\"";
    /** The first word. Linux has no pid above 4194304. */
    private static final Pattern PID = Pattern.compile("\\s*([1-9]\\d{0,6})(?:\\s|$)");

    private PidFiles() {}

    /**
     * The pid in the file at an absolute path; empty if it is no regular file or holds none. Returns only when the
     * child is gone, so that a caller cannot pile up children that hang.
     */
    static OptionalLong read(String path) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("/bin/sh", "-c", READ, path).redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        var child = ChildProcess.start(builder);
        var content = new ByteArrayOutputStream();
        child.copyOutputTo(content);
        child.await(LIMIT);
        child.process().waitFor();
        return pidIn(content.toString(StandardCharsets.ISO_8859_1));
    }

    static OptionalLong pidIn(String content) {
        var pid = PID.matcher(content);
        return pid.lookingAt() ? OptionalLong.of(Long.parseLong(pid.group(1))) : OptionalLong.empty();
    }
}
