package org.quorate.systemtest.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.systemtest.kit.Modules;

/**
 * The summary at the end of a part of CI. Flakes are listed. A failure, a safety violation, a skip that
 * {@code .ci/expected-skips} does not name, or a part without tests fails it.
 *
 * @param violations the findings of the test kit's {@code Violations}
 */
public record Verdict(List<TestResult> results, List<String> expectedSkips, List<String> violations) {
    /** The kernel gives its first PID namespace a fixed number. */
    private static final Path HOSTS_NAMESPACE = Path.of("pid:[4026531836]");

    /**
     * {@code Verdict SOURCE-TREE REPORT-NAME} judges the reports of that name, and exits with 1 if they fail. With
     * {@code --failed-classes} after that, it prints the classes to run again, as Surefire's list of includes.
     */
    public static void main(String[] arguments) throws IOException {
        var verdict = of(Path.of(arguments[0]), arguments[1]);
        if (List.of(arguments).contains("--failed-classes")) {
            verdict.failedClasses().forEach(name -> System.out.println(name.replace('.', '/') + ".java"));
            return;
        }
        System.out.print(verdict.text());
        System.exit(verdict.passed() ? 0 : 1);
    }

    static Verdict of(Path home, String reportName) throws IOException {
        return of(home, reportName, !Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).equals(HOSTS_NAMESPACE));
    }

    static Verdict of(Path home, String reportName, boolean inContainer) throws IOException {
        var first = read(home, reportName);
        var again = read(home, reportName + ".again");
        var results = new ArrayList<TestResult>();
        first.forEach(result -> results.add(isFlake(result, first, again) ? result.asFlake() : result));
        again.stream().filter(result -> result.outcome() == TestResult.Outcome.FAILED && !results.contains(result))
                .forEach(results::add);
        var skipLines = new ArrayList<>(Files.readAllLines(home.resolve(".ci/expected-skips")));
        if (inContainer) {
            skipLines.addAll(Files.readAllLines(home.resolve(".ci/expected-skips-in-containers")));
        }
        var expectedSkips = skipLines.stream().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).map(line -> line.split("\\s")[0]).toList();
        Path violations = home.resolve("testing/system/target/violations");
        return new Verdict(results, expectedSkips,
                Files.exists(violations) ? Files.readAllLines(violations) : List.of());
    }

    /** A failure may need the cases before it, so only a rerun in which the whole class passes makes it a flake. */
    private static boolean isFlake(TestResult result, List<TestResult> first, List<TestResult> again) {
        if (result.outcome() != TestResult.Outcome.FAILED) {
            return false;
        }
        var passedAgain = ofClass(result, again).filter(one -> one.outcome() == TestResult.Outcome.PASSED)
                .map(TestResult::name).toList();
        var passedFirst = ofClass(result, first).filter(one -> one.outcome() == TestResult.Outcome.PASSED)
                .map(TestResult::name).toList();
        return !passedAgain.isEmpty() && passedAgain.size() == ofClass(result, again).count()
                && passedAgain.containsAll(passedFirst);
    }

    private static Stream<TestResult> ofClass(TestResult member, List<TestResult> results) {
        return results.stream().filter(one -> one.outerClass().equals(member.outerClass()));
    }

    private static List<TestResult> read(Path home, String reportName) throws IOException {
        var results = new ArrayList<TestResult>();
        for (Path reports : Modules.folders(home, "target/surefire-reports")) {
            for (Path report : files(reports)) {
                if (report.getFileName().toString().endsWith("-" + reportName + ".xml")) {
                    results.addAll(TestResult.read(report));
                }
            }
        }
        return results;
    }

    List<String> failedClasses() {
        return with(TestResult.Outcome.FAILED).stream().map(TestResult::outerClass).distinct().toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    boolean passed() {
        return !results.isEmpty() && with(TestResult.Outcome.FAILED).isEmpty() && unexpectedSkips().isEmpty()
                && violations.isEmpty();
    }

    String text() {
        return section("Flakes (failed, then passed)", with(TestResult.Outcome.FLAKY))
                + section("Failures", with(TestResult.Outcome.FAILED))
                + section("Skips that .ci/expected-skips does not name", unexpectedSkips())
                + section("Safety violations", violations)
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
