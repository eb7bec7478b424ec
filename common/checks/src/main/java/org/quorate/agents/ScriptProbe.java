package org.quorate.agents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out whether the kernel would run a script, without running it. */
final class ScriptProbe {
    /** As much as the kernel reads of a {@code #!} line. */
    private static final int FIRST_LINE_BYTES = 256;
    /** A line with a carriage return is left to {@link WindowsScript}. */
    private static final Pattern INTERPRETER = Pattern.compile("#![ \\t]*(/[!-~]+)[^\\r\\n]*(\\n|\\z)");

    private ScriptProbe() {}

    /** Why a script that exists cannot be run. */
    static Optional<String> obstacle(Path script) {
        if (!Files.exists(script)) {
            return Optional.empty();
        }
        // access(2) also refuses a file on a mount with noexec.
        if (!Files.isRegularFile(script) || !Files.isExecutable(script)) {
            return Optional.of(script + " is not an executable file");
        }
        try (var in = Files.newInputStream(script)) {
            String start = new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1);
            var line = INTERPRETER.matcher(start);
            if (line.lookingAt() && !Files.isExecutable(Path.of(line.group(1)))) {
                return Optional.of(script + " needs the interpreter " + line.group(1));
            }
            return Optional.of(script + " is empty").filter(_ -> start.isEmpty());
        } catch (IOException unreadable) {
            return Optional.of(script + " cannot be read");
        }
    }
}
