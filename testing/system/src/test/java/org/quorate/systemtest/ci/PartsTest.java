package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The script that chooses and remembers the parts of CI, with a tier of three small parts in a new repository. */
class PartsTest {
    private static final String TIER = """
            set -euo pipefail
            cd "$(dirname "$0")/.."
            . .ci/parts.sh
            check() { echo "$1" >> target/ran; [ ! -e "target/$1.hook" ] || . "target/$1.hook"; true; }
            part code '*.md'
            check_code() { check code; }
            part pages code
            check_pages() { check pages; }
            part_on_request slow
            check_slow() { check slow; }
            choose_parts "$@"
            beside pages
            run_parts code slow
            finish
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void repository() throws IOException {
        Needs.programs("git", "bash");
        sh("git init -q && mkdir .ci code target && echo target > .gitignore && touch README.md code/a && git add .");
        Files.copy(Build.HOME.resolve(".ci/parts.sh"), home.resolve(".ci/parts.sh"));
        Files.writeString(home.resolve(".ci/tier"), TIER);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # after all have passed       | --changed runs
        touch README.md code/a        |
        echo more > README.md         | pages
        echo more > code/a            | code
        echo new > 'code/b c'         | code
        rm code/a                     | code
        mv code/a code/b              | code
        chmod +x code/a               | code
        mkdir new && touch new/file   | code pages
        echo >> .ci/parts.sh          | code pages
        touch target/built            |
        """)
    void changedRunsThePartsThatReadAFile(String change, String runs) throws IOException {
        assertThat(run(0)).isEqualTo("code pages");
        sh(change);

        assertThat(run(0, "--changed")).isEqualTo(runs == null ? "" : runs);
        assertThat(run(0, "--changed")).isEmpty();
    }

    @Test
    void runsAllUsualPartsOrTheNamedOnes() throws IOException {
        assertThat(run(0, "slow", "code")).isEqualTo("code slow");
        assertThat(run(0, "--changed", "code")).isEmpty();
        assertThat(run(0)).as("whatever has passed").isEqualTo("code pages");
        assertThat(run(2, "code", "cdoe")).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"code", "pages"})
    void failedPartFailsTheRunAndIsTheOnlyOneToRepeat(String part) throws IOException {
        run(0);
        sh("printf 'false\\ntrue\\n' > target/" + part + ".hook");
        assertThat(run(1)).isEqualTo("code pages");
        sh("rm target/*.hook");

        assertThat(run(0, "--changed")).isEqualTo(part);
    }

    @Test
    void passWithOptionsOrWithInputsThatChangedMeanwhileIsNotRemembered() throws IOException {
        run(0, "code", "-DskipTests");
        sh("echo 'echo edited > code/a' > target/code.hook");
        assertThat(run(0, "--changed", "code")).isEqualTo("code");
        sh("rm target/code.hook && : > code/a");

        assertThat(run(0, "--changed", "code")).isEqualTo("code");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"code", "pages"})
    void signalToTheScriptAloneEndsItsParts(String part) throws Exception {
        Needs.programs("flock", "ps");
        // The lock is held until the part and its child have ended.
        Files.writeString(home.resolve("target/" + part + ".hook"),
                "exec 7> target/lock; flock 7; sleep 40 & kill $$; wait");

        var tier = new ProcessBuilder("bash", home + "/.ci/tier", part).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();

        assertThat(tier.waitFor()).as("ended by SIGTERM").isEqualTo(128 + 15);
        sh("flock -w 20 target/lock true");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # job   | its parts
        run     | .ci/run --list
        nightly | .ci/nightly --list
        release | printf '%s\\n' upgrades rebuild gfs2-storm arm64
        """)
    void eachPartIsAJobOfTheWorkflow(String job, String list) throws IOException {
        String workflow = Files.readString(Build.HOME.resolve(".github/workflows/ci.yml"));
        String step = workflow.replaceFirst("(?s).*id: list\n +run: ([^\n]*).*", "$1");
        Path outputs = home.resolve("outputs");
        String parts = Output.of(Duration.ofSeconds(30), List.of("sh", "-ec",
                "cd \"$0\"; GITHUB_OUTPUT=$1; " + step + "; " + list, Build.HOME.toString(),
                outputs.toString())).text();

        assertThat(Files.readAllLines(outputs)).contains(job + "=[\"" + parts.replace("\n", "\",\"") + "\"]");
        assertThat(workflow).contains(job + ": ${{ steps.list.outputs." + job + " }}",
                "part: ${{ fromJSON(needs.parts.outputs." + job + ") }}");
    }

    /** Runs the tier, and returns the parts that ran. */
    private String run(int status, String... arguments) throws IOException {
        Path ran = Files.writeString(home.resolve("target/ran"), "");
        var output = Output.of(Duration.ofSeconds(30),
                Stream.concat(Stream.of("bash", home + "/.ci/tier"), Stream.of(arguments)).toList());
        assertThat(output.status()).as(output.toString()).isEqualTo(status);
        return Files.readAllLines(ran).stream().sorted().collect(Collectors.joining(" "));
    }

    private void sh(String line) {
        Output.of(Duration.ofSeconds(30), List.of("sh", "-c", "cd \"$0\" && " + line, home.toString())).text();
    }
}
