package org.quorate.conga.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;

/** Looks up users through the system's tools, which follow nsswitch.conf and can be given a time limit. */
final class NameService {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int CANNOT_RUN = 126;
    private static final int MOST_BYTES = 1 << 20;

    private NameService() {}

    static List<String> groupsOf(String user) throws IOException {
        return Stream.of(run("id", "-Gnz", "--", user).split("\0")).filter(name -> !name.isEmpty()).toList();
    }

    static boolean hasGroup(String name) throws IOException {
        return !run("getent", "--", "group", name).isBlank();
    }

    /** The fields of passwd(5). */
    static Optional<List<String>> entryOf(String user) throws IOException {
        return run("getent", "--", "passwd", user).lines().findFirst().map(line -> List.of(line.split(":")));
    }

    /**
     * Whether {@code passwd -l} has locked the password, which PAM's account modules do not report. An account that
     * never had a password has no hash behind the mark. Needs root.
     */
    static boolean isLocked(String user) throws IOException {
        return run("getent", "--", "shadow", user).matches("(?s)[^:]*:!+[$\\w./].*");
    }

    /** Whether /etc/shadow has the user without a hash. A directory may show none for any user. Needs root. */
    static boolean lacksPassword(String user) throws IOException {
        return run("getent", "-s", "files", "--", "shadow", user).matches("(?s)[^:]*:[!*]*:.*");
    }

    private static String run(String... command) throws IOException {
        var child = ChildProcess.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        var output = new CapturedOutput(MOST_BYTES);
        child.copyOutputTo(output);
        try {
            if (child.await(LIMIT).orElse(CANNOT_RUN) >= CANNOT_RUN) {
                throw new IOException(command[0] + " is missing or took over 10 s; check the name service");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + command[0] + " ran");
        }
        return output.text(UTF_8);
    }
}
