package org.quorate.systemtest.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The summary at the end of a CI run. Flakes are listed. A failure, two owners, a skip that {@code .ci/expected-skips}
 * does not name, or a run without tests fails it.
 *
 * @param twoOwners the findings of the test kit's {@code TwoOwners}
 */
public record Verdict(List<TestResult> results, List<String> expectedSkips, List<String> twoOwners) {
    /** Judges the build in the source tree that is the one argument; exits with 1 if it fails. */
    public static void main(String[] arguments) throws IOException {
        var verdict = of(Path.of(arguments[0]));
        System.out.print(verdict.text());
        System.exit(verdict.passed() ? 0 : 1);
    }

    static Verdict of(Path home) throws IOException {
        var results = new ArrayList<TestResult>();
        for (Path module : files(home)) {
            for (Path report : files(module.resolve("target/surefire-reports"))) {
                if (report.getFileName().toString().matches("TEST-.*\\.xml")) {
                    results.addAll(TestResult.read(report));
                }
            }
        }
        var expectedSkips = Files.readAllLines(home.resolve(".ci/expected-skips")).stream().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).map(line -> line.split("\\s")[0]).toList();
        Path twoOwners = home.resolve("system-tests/target/two-owners");
        return new Verdict(results, expectedSkips, Files.exists(twoOwners) ? Files.readAllLines(twoOwners) : List.of());
    }

    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    boolean passed() {
        return !results.isEmpty() && with(TestResult.Outcome.FAILED).isEmpty() && unexpectedSkips().isEmpty()
                && twoOwners.isEmpty();
    }

    String text() {
        return section("Flakes (failed, then passed)", with(TestResult.Outcome.FLAKY))
                + section("Failures", with(TestResult.Outcome.FAILED))
                + section("Skips that .ci/expected-skips does not name", unexpectedSkips())
                + section("Two owners", twoOwners)
                + "%d tests, %d skipped: %s%n".formatted(results.size(), with(TestResult.Outcome.SKIPPED).size(),
                        passed() ? "passed" : "FAILED");
    }

    private List<TestResult> with(TestResult.Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).toList();
    }

    private List<TestResult> unexpectedSkips() {
        return with(TestResult.Outcome.SKIPPED).stream()
                .filter(skip -> expectedSkips.stream().noneMatch(skip::isNamedBy)).toList();
    }

    private static String section(String title, List<?> entries) {
        return title + ": " + entries.size() + "\n"
                + entries.stream().map(entry -> "  " + entry + "\n").collect(Collectors.joining());
    }
}
