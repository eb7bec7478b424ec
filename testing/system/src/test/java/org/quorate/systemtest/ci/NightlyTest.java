package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The real scripts in a small repository, in which Maven, apt and the verdict are stand-ins. */
class NightlyTest {
    private static final String FUNCTIONS = """
            cd "$1"
            export PATH="$1/bin:$PATH" HOME="$1"
            edit() { mkdir -p "$(dirname "$1")"; echo >> "$1"; }
            add() {
                file=testing/system/src/test/java/systemtest/$1.java; shift
                edit $file; printf '@Tag("%s")\\n' "$@" > $file
            }
            use() { file=testing/system/src/test/java/systemtest/$1.java; edit $file; echo "$2" >> $file; }
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void createRepository() {
        Needs.programs("git", "bash", "ps");
        sh("""
                cp -R "$0/.ci" .
                mkdir -p bin target testing/system/target
                echo 'jdk=$PWD; prepare_nightly() { :; }; prepare_debian_machines() { :; }' > .ci/prepare.sh
                echo 'echo "$*" >> target/calls' > bin/mvn
                echo true | tee bin/java > bin/apt-get
                chmod +x bin/*
                echo target > .gitignore
                edit ansible/tasks
                add qdisk/DiskTest nightly installed part-qdisk
                use qdisk/DiskTest Disks
                use qdisk/DiskTest 'class DiskTest extends BaseTest {'
                use qdisk/BaseTest 'class BaseTest implements DiskCases {'
                use qdisk/Disks systemtest.kit.Loop
                add trio/MixedTest nightly installed part-gfs2 part-upgrades
                add trio/QuickTest
                git init -q; git add .; git -c user.name=Test -c user.email=root@localhost commit -qm first
                """).text();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # change                                | --since runs
        true                                    | ''
        edit README.md                          | ''
        edit 'docs/dev/hidden-fault-tests.md'   | dba replicated verdict predictions
        edit 'ansible/a b'                      | role rollout hardened-role
        git mv ansible testing/model            | reseeded model role rollout hardened-role
        add qdisk/Disks                         | qdisk
        add kit/Loop                            | qdisk
        add kit/Unused                          | ''
        add new/NewTest nightly part-nodes      | nodes
        add new/NewTest nightly part-table-two  | table-two-1 table-two-2
        add new/NewTest nightly part-upgrades   | ''
        """)
    void sinceChoosesThePartsOfAChange(String change, String parts) {
        assertThat(sh(change + "; .ci/nightly --since HEAD --list").text().replace('\n', ' ')).isEqualTo(parts);
    }

    @ParameterizedTest(name = "--which {0}")
    @CsvSource(delimiter = '|', textBlock = """
        # class                    | status | parts                                                | message
        DiskTest                   | 0      | qdisk                                                | ''
        systemtest.qdisk.DiskTest  | 0      | qdisk                                                | ''
        qdisk/DiskTest.java        | 0      | qdisk                                                | ''
        MixedTest                  | 0      | upgrades gfs2-1 gfs2-2                               | ''
        QuickTest                  | 0      | ''                                                   | run in .ci/run
        DiskCases                  | 0      | qdisk                                                | ''
        LostCases                  | 2      | ''                                                   | no test class
        iskTest                    | 2      | ''                                                   | no test class
        ''                         | 2      | ''                                                   | one test class
        """)
    void whichNamesThePartsOfAClass(String name, int status, String parts, String message) {
        Output run = sh(".ci/nightly --which " + name);

        assertThat(run.status()).isEqualTo(status);
        assertThat(run.out().strip().replace('\n', ' ')).isEqualTo(parts);
        assertThat(run.err()).contains(message).hasLineCount(message.isEmpty() ? 0 : 1);
    }

    @Test
    void aNewRowIsDescribedListedAndRun() {
        String printed = sh("""
                printf '%s\\n' 'new night last 2 nodes - ansible' '    a new subject' >> .ci/nightly-parts
                add new/NewTest nightly part-new
                .ci/nightly --help; .ci/nightly --jobs; .ci/nightly new; cat target/calls""").text();

        assertThat(printed).containsPattern("new +a new subject").contains(",\"new\"]")
                .containsPattern("-Dgroups=nightly & part-new .*-DforkCount=2");
    }

    @Test
    void anUnknownFolderAffectsAllUsualParts() {
        Output run = sh("edit new/file; .ci/nightly --since=HEAD --list");

        assertThat(run.text()).isEqualTo(sh(".ci/nightly --list").text())
                .doesNotContain("upgrades", "rebuild", "arm64", "vm");
        assertThat(run.err()).hasLineCount(1).contains("new/file affects every part");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        true               | no file differs from HEAD
        edit ansible/tasks | the changes affect none of the chosen parts
        """)
    void sinceSaysWhyItRunsNothing(String change, String why) {
        assertThat(sh(change + "; .ci/nightly --since HEAD model").err()).hasLineCount(1).contains(why);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"run, --chnaged", "run, -list", "run, --release", "nightly, --sinse=HEAD", "nightly, -D"})
    void refusesAnUnknownOption(String tier, String option) {
        Output run = sh(".ci/" + tier + " " + option + " --list");

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1).contains(option);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nightly --since", "nightly --since absent", "nightly --since --list", "run --since HEAD"})
    void refusesAWrongSince(String command) {
        Output run = sh(".ci/" + command);

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1).contains("--since");
    }

    @Test
    void aReleaseRunsEveryPartOnceWithFreshSeeds() {
        String printed = sh("""
                tags=$(.ci/nightly --release --tests | cut -d : -f 2 | tr -d '&!' | xargs -n 1 | sort -u)
                add any/AnyTest $tags
                edit dlm/src/test/java/RandomTest.java; echo quorate.first > dlm/src/test/java/RandomTest.java
                edit agents/scripts/src/test/java/ShellTest.java
                # At the lowest priority, a busy machine would keep this test waiting.
                echo 'lowest() { "$@"; }' >> .ci/maven.sh
                # An ordinary user cannot replace the shell.
                echo 'with_bash() { "$@"; }' >> .ci/maven.sh
                .ci/nightly --release""").text();
        String seeds = printed.replaceFirst("(?s).*(-Dquorate.first=\\d+) repeats.*", "$1");

        assertThat(sh("grep surefire:test target/calls").text().lines()).allMatch(call -> call.contains(seeds))
                .map(call -> call.replaceFirst(".*Suffix=nightly.", ""))
                .containsExactlyInAnyOrderElementsOf(sh(".ci/nightly --release --list").text().lines().toList());
    }

    @Test
    void givenSeedsReplaceTheFreshOnes() {
        assertThat(sh(".ci/nightly qdisk -Dquorate.first=7; grep surefire:test target/calls").text())
                .containsOnlyOnce("quorate.first").endsWith("-Dquorate.first=7");
    }

    @Test
    void theLogsOfAFailureOutlastItsRerunAndTheNextRun() {
        sh("""
                # The clock of a file system is too coarse for a test that takes no time.
                echo 'log=testing/system/target/am1.log; echo "$*" > $log; touch -d tomorrow $log' > bin/mvn
                echo 'case $* in *--failed-classes) echo DiskTest.java ;; *) exit 1 ;; esac' > bin/java
                if .ci/nightly qdisk; then exit 1; fi
                echo true > bin/java
                .ci/nightly qdisk""").text();

        assertThat(sh("sed 's/.*Suffix=//' target/ci/failures/*/testing/system/target/am1.log").text().lines())
                .containsExactlyInAnyOrder("nightly.qdisk", "nightly.qdisk.again");
    }

    private Output sh(String script) {
        return Output.of(Duration.ofMinutes(3),
                List.of("sh", "-ec", FUNCTIONS + script, Build.HOME.toString(), home.toString()));
    }
}
