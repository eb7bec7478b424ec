package org.quorate.agents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a script that was saved on Windows. Running one only gives "not found". */
final class WindowsScript {
    /** As much as the kernel reads of a {@code #!} line. */
    private static final int FIRST_LINE_BYTES = 256;
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF");
    /** Perl ignores one after an option. */
    private static final Pattern CARRIAGE_RETURN = Pattern.compile("#(?!.*perl -).*\r\n");

    private WindowsScript() {}

    /** The sign that a script was saved on Windows, which hides or spoils its {@code #!} line. */
    static Optional<String> trait(Path script) {
        if (!Files.isRegularFile(script)) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(script)) {
            String start = new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1);
            if (BYTE_ORDER_MARK.matcher(start).lookingAt()) {
                return Optional.of("it begins with a byte order mark");
            }
            return CARRIAGE_RETURN.matcher(start).lookingAt()
                    ? Optional.of("the first line ends with a carriage return") : Optional.empty();
        } catch (IOException unreadable) {
            // The validator may run as a user who cannot read it.
            return Optional.empty();
        }
    }
}
