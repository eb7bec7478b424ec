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
    void expectTwoSkips() throws IOException {
        write(".ci/expected-skips", "# a comment\n\nx.Data  needs data\nx.Net#six  needs IPv6\n");
    }

    @ParameterizedTest(name = "{0}#{1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # class | test        | details                                          | passes | the summary says
        x.Net   | four        | <system-out>skipped</system-out>                 | true   | 1 tests, 0 skipped: passed
        x.Net   | four        | <flakyFailure message="late&#10;more"/>          | true   | passed): 1  x.Net#four: late
        x.Net   | four        | <flakyError><stackTrace>io</stackTrace></flakyError> | true | passed): 1  x.Net#four: io
        x.Net   | four        | <failure message="no"/><rerunFailure/>           | false  | Failures: 1  x.Net#four: no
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

        var verdict = Verdict.of(home);

        assertThat(verdict.text().replace("\n", "")).contains(says);
        assertThat(verdict.passed()).isEqualTo(passes);
    }

    @Test
    void twoOwnersFailThoughTheRerunPassed() throws IOException {
        report("dist", "x.Trio", "moves", "<flakyFailure/>");
        write("system-tests/target/two-owners", "x.Trio#boot: web on [am1, am2]\n");

        assertThat(Verdict.of(home).passed()).isFalse();
        assertThat(Verdict.of(home).text()).contains("Two owners: 1\n  x.Trio#boot: web on [am1, am2]\n");
    }

    @Test
    void readsAllModulesAndFailsWithoutTests() throws IOException {
        assertThat(Verdict.of(home).passed()).isFalse();
        report("cman", "x.Net", "four", "");
        report("dist", "x.Trio", "moves", "");
        assertThat(Verdict.of(home).text()).endsWith("2 tests, 0 skipped: passed\n");
    }

    private void report(String module, String testClass, String name, String details) throws IOException {
        write(module + "/target/surefire-reports/TEST-" + testClass + ".xml",
                "<testsuite><testcase name='%s' classname='%s'>%s</testcase></testsuite>"
                        .formatted(name, testClass, details));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }
}
