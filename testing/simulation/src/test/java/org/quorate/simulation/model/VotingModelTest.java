package org.quorate.simulation.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.testing.SourceTree;

/**
 * The Promela model of the voting rules holds in small configurations, and cmand's code decides as it does. Every short
 * cut breaks the model, and the code does not follow its counterexample.
 */
@Tag("system")
@Tag("part-model")
class VotingModelTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final Path MODEL = SourceTree.at("testing/model");
    private static final int RUNS = Integer.getInteger("quorate.runs", 40);
    /**
     * For each short cut, the exchange of its counterexample in which the code departs, and what it decides there. A
     * rule that {@code Decision} does not hold is named with the class that does. Only {@code wait_for_all}
     * protects an override from a cold start, so the code has it set wherever the counterexample has both.
     */
    private static final Map<String, String> DEPARTURES = """
        witness-stores-nothing         | 1: witness stores: true, not false
        override-fences-known-failures | 2: goes on: false, not true
        restart-counts-by-cluster-conf | 4: takeover: WAITING
        off-one-by-one                 | 3: takeover ends with: -, not A
        install-without-stored         | held by RecordStorage
        only-formed-counts             | 4: goes on: false, not true
        only-last-counts               | 5: goes on: false, not true
        release-when-agent-returns     | held by LocalMember
        blank-node-votes               | 2: goes on: false, not true
        clean-start-with-overrides     | 2: goes on: false, not true
        clean-start-with-conf-starts   | 2: takeover: NONE
        merge-any-state                | 2: exits: A, not -
        news-names-pending-entries     | held by LocalVoting
        watchdog-serves-takeover       | 2: takeover ends with: -, not A
        confirm-until-installed        | held by Confirmations
        lease-by-installed-votes       | held by Confirmations
        first-start-with-pending       | 3: takeover: NONE
        first-start-after-lost-files   | held by no class: it is a known limit
        """.lines().map(line -> line.split(" +\\| ")).collect(Collectors.toMap(row -> row[0], row -> row[1]));

    @TempDir
    private Path folder;

    record Configuration(String name, int nodes, String result, String features) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Configuration> correct() throws IOException {
        return tierCi().stream().filter(one -> one.result().equals("holds")).toList();
    }

    static List<Configuration> shortCuts() throws IOException {
        return tierCi().stream().filter(one -> !one.result().equals("holds")).toList();
    }

    private static List<Configuration> tierCi() throws IOException {
        return Files.readAllLines(MODEL.resolve("configurations")).stream().map(line -> line.split(" +"))
                .filter(row -> row.length > 5 && row[1].equals("ci"))
                .map(row -> new Configuration(row[0], Integer.parseInt(row[2]), row[4], row[5])).toList();
    }

    @BeforeEach
    void needsSpin() throws IOException, InterruptedException {
        for (var program : List.of("spin", "gcc")) {
            assumeTrue(new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0,
                    "needs " + program);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("correct")
    @Tag("nightly")
    void rulesHold(Configuration configuration) throws Exception {
        assertThat(check(configuration.name())).containsPattern("(?m)^" + configuration + " .*  holds$");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("shortCuts")
    @Tag("nightly")
    void shortCutBreaksTheModelButNotTheCode(Configuration shortCut) throws Exception {
        var output = check(shortCut.name());
        assertThat(output).containsPattern("(?m)^" + shortCut + " .*  breaks " + shortCut.result() + "$");

        var features = shortCut.features().replace("CLEAN_START+OVERRIDES", "CLEAN_START+OVERRIDES+WAIT_FOR_ALL");
        var replay = new Replay(new ModelCluster(shortCut.nodes(), features), Files.readString(trace()));

        var expected = DEPARTURES.get(shortCut.name());
        assertThat(expected).as("its row in DEPARTURES").isNotNull();
        if (expected.startsWith("held by")) {
            assertThat(replay.departure()).as(output).isEmpty();
            assertThat(replay.agreed()).as(output).containsKey("holders");
        } else {
            assertThat(replay.departure().map(List::of).orElse(replay.declined())).as(output).contains(expected);
        }
    }

    @Test
    @Tag("seeds")
    void codeDecidesRandomRunsOfThreeNodesAsTheModelDoes() throws Exception {
        codeDecidesRandomRunsAsTheModelDoes(3, "COMMANDS+DOUBLE_VOTES+LOST_FILES+CONF_STARTS+LOCKS+WATCHDOG");
    }

    @ParameterizedTest(name = "{0} nodes, {1}")
    @CsvSource(delimiter = '|', textBlock = """
        3 | WITNESS+LOST_FILES+CONF_STARTS+OVERRIDES+LOCKS+WATCHDOG
        5 | COMMANDS+LOST_FILES+CONF_STARTS+OVERRIDES+LOCKS+WATCHDOG
        3 | WATCHDOG_ONLY+COMMANDS+LOCKS
        2 | WATCHDOG_ONLY+WITNESS+LOCKS
        4 | WATCHDOG_ONLY+WAIT_FOR_ALL+OVERRIDES+COMMANDS+LOST_FILES+LOCKS
        """)
    @Tag("nightly")
    void codeDecidesRandomRunsAsTheModelDoes(int nodes, String features) throws Exception {
        var agreed = new TreeMap<String, Integer>();
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + RUNS; seed++) {
            var run = run("spin", "-T", "-n" + seed % Integer.MAX_VALUE, "-DRANDOM_RUN", "-DNODES=" + nodes,
                    "-DSTEPS=12", "-DFEATURES=" + features, MODEL.resolve("voting.pml").toString());

            assertThat(run).as("seed %d", seed).doesNotContain("assertion violated");
            var replay = new Replay(new ModelCluster(nodes, features), run);

            assertThat(replay.departure()).as("seed %d:%n%s", seed, run).isEmpty();
            replay.agreed().forEach((verdict, count) -> agreed.merge(verdict, count, Integer::sum));
        }
        assertThat(agreed).as("the verdicts that were compared").containsKeys("goes on", "holders", "entries",
                features.contains("OVERRIDES") ? "takeover ends with" : "exits");
    }

    private Path trace() {
        return folder.resolve("trace");
    }

    private String check(String configuration) throws IOException, InterruptedException {
        return run(MODEL.resolve("check").toString(), configuration);
    }

    private String run(String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("MODEL_TRACE", trace().toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
