package org.quorate.scripts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.testing.SourceTree;

/** The programs under test, and how a test runs one: with the variables given and no others. */
final class Program {
    /** The resource agents. */
    static final Path AGENTS = SourceTree.at("agents/scripts/src/main/sh");

    /** The small commands beside the daemon. */
    static final Path SBIN = SourceTree.at("rgmanager/src/main/sbin");

    /** What is installed below /etc. */
    static final Path ETC = SourceTree.at("etc");

    /** What timeout(1) says of what it had to end. */
    private static final int TIMED_OUT = 124;

    /** How a program ended, and everything that it wrote. */
    record Outcome(int status, String output) {
        /** The identity that a probe has printed. */
        Identity identity() {
            return output.lines().flatMap(line -> Identity.ofLine(line).stream()).findFirst().orElse(Identity.UNKNOWN);
        }

        /** The other lines of a probe. */
        String finding() {
            return output.lines().filter(line -> Identity.ofLine(line).isEmpty()).map(line -> line + "\n")
                    .collect(Collectors.joining());
        }
    }

    private Program() {
    }

    static String agent(String type) {
        return AGENTS.resolve(type + ".sh").toString();
    }

    /** Skips the test where one of these programs is missing. */
    static void needs(String... programs) {
        for (var program : programs) {
            assumeTrue(Stream.of("/usr/sbin", "/usr/bin", "").anyMatch(place -> Files.isExecutable(
                    Path.of(place, program))), "needs " + program);
        }
    }

    /** Runs it to its end. A program that takes longer than 5 min is killed with its children, and fails the test. */
    static Outcome run(List<String> command, Map<String, String> environment) {
        var limited = new ArrayList<>(List.of("/usr/bin/timeout", "--kill-after=5", "300"));
        limited.addAll(command);
        var builder = new ProcessBuilder(limited).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            var process = builder.start();
            process.getOutputStream().close();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status == TIMED_OUT) {
                throw new AssertionError(command + " does not end: " + output);
            }
            return new Outcome(status, output);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError(stopped);
        }
    }

    /** The command with its environment written out, for programs that would hand down their own. */
    static List<String> withOnly(Map<String, String> environment, List<String> command) {
        var words = new ArrayList<>(List.of("env", "-i"));
        environment.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(command);
        return words;
    }
}
