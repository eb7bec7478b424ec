package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Made-up reports in the form that Surefire writes. */
class VerdictTest {
    @TempDir
    private Path home;

    @BeforeEach
    void expectSkips() throws IOException {
        write(".ci/expected-skips", "# a comment\n\nx.Data  needs data\nx.Net#six  needs IPv6\n");
        write(".ci/expected-skips-in-containers", "x.Fs#resets  needs SysRq\n");
    }

    @Test
    void someSkipsPassOnlyInAContainer() throws IOException {
        report("rgmanager", "x.Fs", "resets", "<skipped/>");

        assertThat(Verdict.of(home, "nodes", true).passed()).isTrue();
        assertThat(Verdict.of(home, "nodes", false).passed()).isFalse();
    }

    @ParameterizedTest(name = "{0}#{1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # class | test        | details                                          | passes | the summary says
        x.Net   | four        | <system-out>skipped</system-out>                 | true   | 1 tests, 0 skipped: passed
        x.Net   | four        | <failure message="no&#10;more"/>                 | false  | Failures: 1  x.Net#four: no
        x.Data  | any         | <error message="io"/>                            | false  | Failures: 1  x.Data#any: io
        x.Net   | four        | <skipped><![CDATA[needs root]]></skipped>        | false  | x.Net#four: needs root
        x.Net   | sixty       | <skipped message="off"/>                         | false  | name: 1  x.Net#sixty: off
        x.Data2 | any         | <skipped/>                                       | false  | name: 1  x.Data2#any
        x.Net   | six(int)[2] | <skipped/>                                       | true   | 1 skipped: passed
        x.Data  | any         | <skipped/>                                       | true   | 1 skipped: passed
        x.Net   | four        | <cut-off                                         | false  | unreadable report
        """)
    void judgesATest(String testClass, String name, String details, boolean passes, String says) throws IOException {
        report("cman", testClass, name, details);

        var verdict = Verdict.of(home, "nodes");

        assertThat(verdict.text().replace("\n", "")).contains(says);
        assertThat(verdict.passed()).isEqualTo(passes);
    }

    /** A case with an exclamation mark has failed, and one with a question mark was skipped. */
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # first run     | rerun        | passes | the summary says                       | because
        boots moves!    | boots moves  | true   | passed): 1  x.Trio#moves: noFailures: 0 | the whole class passed
        boots moves!    | moves        | false  | Failures: 1  x.Trio#moves              | one case was left out
        boots moves!    | boots moves! | false  | Failures: 1  x.Trio#moves              | it failed again
        boots moves!    | boots! moves | false  | Failures: 2                            | another case failed
        boots moves!    | boots moves? | false  | Failures: 1  x.Trio#moves              | it was skipped
        initialization! | boots moves  | true   | passed): 1  x.Trio#initialization      | it booted this time
        """)
    void onlyARerunOfTheWholeClassMakesAFlake(String first, String rerun, boolean passes, String says, String because)
            throws IOException {
        run("nodes", first);
        assertThat(Verdict.of(home, "nodes").failedClasses()).containsExactly("x.Trio");
        run("nodes.again", rerun);

        assertThat(Verdict.of(home, "nodes").text().replace("\n", "")).as(because).contains(says);
        assertThat(Verdict.of(home, "nodes").passed()).as(because).isEqualTo(passes);
    }

    @Test
    void ignoresTheReportsOfOtherParts() throws IOException {
        run("nodes", "boots");
        run("console", "boots!");

        assertThat(Verdict.of(home, "nodes").text()).endsWith("1 tests, 0 skipped: passed\n");
    }

    @Test
    void violationsFailThoughTheRerunPassed() throws IOException {
        run("nodes", "moves!");
        run("nodes.again", "moves");
        write("testing/system/target/violations", "x.Trio#boot: web on [am1, am2]\n");

        assertThat(Verdict.of(home, "nodes").passed()).isFalse();
        assertThat(Verdict.of(home, "nodes").text())
                .contains("Safety violations: 1\n  x.Trio#boot: web on [am1, am2]\n");
    }

    @Test
    void readsAllModulesAndFailsWithoutTests() throws IOException {
        assertThat(Verdict.of(home, "nodes").passed()).isFalse();
        report("cman", "x.Net", "four", "");
        report("dist", "x.Trio", "moves", "");
        assertThat(Verdict.of(home, "nodes").text()).endsWith("2 tests, 0 skipped: passed\n");
    }

    private void report(String module, String testClass, String name, String details) throws IOException {
        write(module + "/target/surefire-reports/TEST-" + testClass + "-nodes.xml",
                "<testsuite><testcase name='%s' classname='%s(nodes)'>%s</testcase></testsuite>"
                        .formatted(name, testClass, details));
    }

    private void run(String reportName, String cases) throws IOException {
        var suite = new StringBuilder();
        for (String one : cases.split(" ")) {
            suite.append("<testcase name='%s' classname='x.Trio(%s)'>%s</testcase>".formatted(
                    one.replaceAll("[!?]", ""), reportName,
                    one.endsWith("!") ? "<failure message='no'/>" : one.endsWith("?") ? "<skipped/>" : ""));
        }
        write("dist/target/surefire-reports/TEST-x.Trio-" + reportName + ".xml",
                "<testsuite>" + suite + "</testsuite>");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }
}
