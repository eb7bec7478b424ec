package org.quorate.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The user who has started a process. Any user can choose a process's name, arguments and environment, and can get the
 * pid of a dead one, so those count only together with the user. It is the real user id: a set-user-id program such as
 * passwd still belongs to its caller.
 */
public final class ProcessOwner {
    private ProcessOwner() {}

    /** Whether a process lives and belongs to the user of this one. */
    public static boolean isOurs(long pid) {
        var owner = of(Long.toString(pid));
        return owner.isPresent() && owner.equals(of("self"));
    }

    /** The process that the first line of a file names, if it lives and belongs to the owner of that file. */
    public static Optional<Long> namedIn(Path pidFile) {
        try {
            String writer = Integer.toUnsignedString((int) Files.getAttribute(pidFile, "unix:uid"));
            return Files.readString(pidFile, StandardCharsets.ISO_8859_1).lines().findFirst().map(String::strip)
                    .filter(pid -> pid.matches("[0-9]{1,10}") && of(pid).equals(Optional.of(writer)))
                    .map(Long::valueOf);
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private static Optional<String> of(String process) {
        try {
            // The kernel escapes a line feed in the name of the process, but no carriage return.
            String status = Files.readString(Path.of("/proc", process, "status"), StandardCharsets.ISO_8859_1);
            int line = status.indexOf("\nUid:\t");
            return line < 0 ? Optional.empty() : Optional.of(status.substring(line).split("\t", 3)[1]);
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
