package org.quorate.conga.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up users through the system's tools, which follow nsswitch.conf and can be given a time limit. */
final class NameService {
    private static final int TIMED_OUT = 124;

    private NameService() {}

    static List<String> groupsOf(String user) throws IOException {
        return Stream.of(run("id", "-Gnz", "--", user).split("\0")).filter(name -> !name.isEmpty()).toList();
    }

    /** The fields of passwd(5). */
    static Optional<List<String>> entryOf(String user) throws IOException {
        return run("getent", "passwd", user).lines().findFirst().map(line -> List.of(line.split(":")));
    }

    private static String run(String... command) throws IOException {
        var process = new ProcessBuilder(Stream.concat(Stream.of("timeout", "10"), Stream.of(command)).toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (var out = process.getInputStream()) {
            String text = new String(out.readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() >= TIMED_OUT) {
                throw new IOException(command[0] + " is missing or took over 10 s; check the name service");
            }
            return text;
        }
    }
}
