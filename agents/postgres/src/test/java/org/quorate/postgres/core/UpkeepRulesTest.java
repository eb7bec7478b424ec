package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Trials;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** The rules for the archive and for a stalled disk. Node a is the primary of timeline 2, and b its replica. */
class UpkeepRulesTest {
    private static final long SEGMENT = 1 << 24;
    private static final Options OPTIONS = new Options("data", "log", Options.Synchronous.ON, Duration.ZERO, List.of(),
            List.of(), 0, Duration.ofSeconds(100));
    private static final Upkeep UPKEEP = new Upkeep(List.of(), true, new TreeMap<>(), "", List.of(), false, true, false,
            new Archiver(Archiver.Mode.ON, "", ""));

    private static Round round(Map<Attribute, String> ofReplica, long flushed, int second, int diskWaitSeconds) {
        var nodes = List.of("a", "b");
        var view = new ClusterView("a", true, nodes, nodes, PrimaryRecord.parse("2 7 17 5432 2 1 a b").orElseThrow(),
                ofReplica.entrySet().stream()
                .map(one -> new ClusterView.Value("b", one.getKey(), one.getValue())).toList(),
                ArchiveRecord.parse("1 7 1 " + 2 * SEGMENT + " 1 0 0"))
                .with(new ClusterView.Value("b", Attribute.LOGIN, "CURRENT"))
                .with(new ClusterView.Value("b", Attribute.STATE, "replica"));
        var server = new Server(Server.Phase.PRIMARY, true, false, 5432, Wiring.DETACHED, Server.Helpers.NONE,
                Server.Checkpoints.NONE,
                Optional.of(new Session(flushed, Standbys.NONE, List.of(), Session.Replay.NONE, Optional.of(UPKEEP))));
        return new Round(OPTIONS, new Call(Call.Action.STATUS, "", 2, Moment.START), new Facts(Optional.of(view),
                Data.of(Data.Content.DATABASE, List.of()), server, Job.NONE, Optional.empty(),
                new Trials("", List.of(), "", LoginReport.NONE, Duration.ofSeconds(diskWaitSeconds)), Optional.empty()),
                Moment.START.plus(Duration.ofSeconds(second)));
    }

    @ParameterizedTest
    @CsvSource({"'', false", "1, false", "1 rules:other, true"})
    void accessRulesAreComparedWithTheNodesThatTellTheirs(String theirs, boolean differs) {
        var round = round(Map.of(Attribute.SETTINGS, theirs), 0, 0, 0);

        new Findings().publish(round, List.of(), List.of("b"));

        var finding = new Step.Put(new ClusterView.Value("a", Attribute.FINDINGS, "differs=pg_hba.conf"));
        assertThat(round.steps().contains(finding)).isEqualTo(differs);
    }

    /** The stored position is segment 2, and the fork is in segment 5. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # segments here | b reports  | second | steps
        1234            | ''         | 0      | READY 234, store 2 gap 0
        1234            | 1 busy     | 0      | ''
        1234            | 1 busy     | 60     | READY 234, store 2 gap 0
        1234            | 1 67108864 | 0      | READY 4, store 4 gap 0
        1234            | 1 99999999 | 0      | store 5 gap 0
        1234            | 0 67108864 | 0      | READY 234, store 2 gap 0
        124             | ''         | 0      | fetch 3
        124             | ''         | 60     | READY 4, store 4 gap 4
        """)
    void aNewPrimaryTakesOverWhatIsNotArchived(String segments, String report, int second, String steps) {
        var files = new TreeMap<String, WalFiles.State>();
        segments.chars().forEach(digit -> files.put("00000001" + "0".repeat(15) + (char) digit, WalFiles.State.DONE));
        var wal = new WalFiles(SEGMENT, 2, new TreeMap<>(Map.of(1, 5 * SEGMENT + 100)), files, 0);
        var archiving = new Archiving();
        archiving.tend(round(Map.of(Attribute.ARCHIVER, report), 6 * SEGMENT, 0, 0), UPKEEP, wal);
        var round = round(Map.of(Attribute.ARCHIVER, report), 6 * SEGMENT, second, 0);

        archiving.tend(round, UPKEEP, wal);

        assertThat(round.steps().stream().flatMap(UpkeepRulesTest::words).collect(Collectors.joining(", ")))
                .isEqualTo(steps);
    }

    private static Stream<String> words(Step step) {
        return switch (step) {
            case Step.MarkWal(var names, var state) -> Stream.of(state + " "
                    + names.stream().map(name -> name.substring(23)).collect(Collectors.joining()));
            case Step.FetchWal fetch -> Stream.of("fetch " + fetch.name().substring(23));
            case Step.StoreArchive(var next) ->
                    Stream.of("store " + next.position() / SEGMENT + " gap " + next.gap() / SEGMENT);
            default -> Stream.empty();
        };
    }

    @ParameterizedTest(name = "{7}")
    @CsvSource(delimiter = '|', textBlock = """
        # seconds | disk waits | WAL grows | b's score | b's findings | warns | fails over | because
        200 | 0   | 0 | 1000 | ''      | false | false | it is idle
        200 | 200 | 1 | 1000 | ''      | false | false | it is slow, but commits
        6   | 6   | 0 | 1000 | ''      | true  | false | it may be a snapshot
        100 | 100 | 0 | 1000 | ''      | true  | true  | the limit is reached
        100 | 100 | 0 | -1   | ''      | true  | false | no replica could take over
        100 | 100 | 0 | 100  | stalled | true  | false | the whole array stalls
        """)
    void aStalledPrimaryYieldsOnlyToABetterReplica(int seconds, int waits, int growth, String score, String findings,
            boolean warns, boolean failsOver, String because) {
        var watch = new CommitWatch();
        watch.observe(round(Map.of(), 1, 0, 0));
        var round = round(Map.of(Attribute.SCORE, score, Attribute.FINDINGS, findings), 1 + growth, seconds, waits);

        watch.observe(round);

        assertThat(List.of(watch.trouble().isPresent(), watch.callsForFailover(round)))
                .containsExactly(warns, failsOver);
    }
}
