package org.quorate.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;
import org.quorate.margin.Peak;
import org.quorate.margin.Timed;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.redaction.Withheld;

class MarginProblemsTest {
    private static final String FILE = """
            <cluster name="c" config_version="1"><totem token="%d"/><quorumd label="q" %s/>
              <clusternodes><clusternode name="n1" nodeid="1"/><clusternode name="n2" nodeid="2"/></clusternodes>
            </cluster>""";
    private static final Margin SLOW_DEVICE = Margin.ofOne(new Timed(Timed.Kind.FENCE, "n2", "pdu", "off", 0),
            new Limit(27_000, "power_timeout", 7000), 25_000, 7000, 0);

    private static MemberProbes member(String node, Margin margin) {
        return MemberProbes.only(NodeReadiness.unknown(node, "")).with(List.of(margin.seenBy(node)));
    }

    private static List<HealthProblem> problems(String file, MemberProbes... members) {
        return new MarginProblems(List.of(members), ClusterConfig.read(file.getBytes(UTF_8)).config(),
                () -> ZoneId.of("+01:00")).all().toList();
    }

    private static HealthProblem problem(MemberProbes... members) {
        return problems(FILE.formatted(10_000, ""), members).stream().reduce((_, _) -> {
            throw new AssertionError("several problems");
        }).orElseThrow();
    }

    private static Margin silences(long millis, String... times) {
        return new Margin(Timed.ofNode(Timed.Kind.SILENCE, "n2"), new Limit(10_000, "token"), Stream.of(times)
                .map(time -> new Peak(Instant.parse("2030-01-" + time + ":00Z").toEpochMilli(), millis, 10_000, 1000,
                        "")).toList());
    }

    @Test
    void joinsTheNightsThatAllMembersHaveSeen() {
        var problem = problem(member("n1", silences(7600, "10T00:52", "12T01:03")),
                member("n3", silences(8000, "12T01:03", "14T01:10")));

        assertThat(problem.title()).isEqualTo("n2 has come close to the token timeout");
        assertThat(problem.cause()).isEqualTo("n2 was silent for 8 of 10 s on 2030-01-14 at 02:10; it came close on 3"
                + " days, each time at about 02:00");
        assertThat(problem.seenBy()).isEqualTo("n3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                                        | totem token=16000
        <quorumd arbiter='a'/>                    | totem token=16000
        <quorumd label='q'/>                      | quorumd tko=16 totem token=27000
        <quorumd label='q' interval='2' tko='2'/> | quorumd tko=8 totem token=29000
        <quorumd arbiter='a' allow_kill='1'/>     | quorumd tko=16 totem token=27000
        """)
    void aLongerTokenComesWithTheTkoOfADiskThatEvicts(String quorumd, String settings) {
        String file = FILE.formatted(12_000, "").replaceFirst("<quorumd.*/>", quorumd);

        assertThat(new MarginProblems(List.of(member("n1", silences(8000, "10T01:00"))),
                Optional.of(ClusterConfig.despiteErrors(ClusterFile.parse(file.getBytes(UTF_8)).root().orElseThrow())),
                () -> ZoneId.of("UTC")).all()).singleElement()
                .satisfies(problem -> assertThat(problem.remedy()).contains("quorate config set " + settings))
                .extracting(problem -> String.join(" ", problem.command())).isEqualTo("config set " + settings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10T22:50 | 11T23:12 | 2 days, each time at about 00:00
        10T01:00 | 11T13:00 | it came close on 2 days
        """)
    void namesATimeOfDayOnlyIfThePeaksShareIt(String first, String second, String end) {
        assertThat(problem(member("n1", silences(8000, first, second))).cause()).endsWith(end);
    }

    @Test
    void aNodeThatHeardNobodyIsNamedItself() {
        assertThat(problem(member("n2", silences(8000, "10T01:00"))).cause())
                .startsWith("n2 heard no other node for 8 of 10 s");
    }

    @Test
    void anAcceptanceOutlastsTheNextPeak() {
        var first = problem(member("n1", silences(8000, "10T01:00")));
        var accepted = List.of(new AcceptedWarning(first.kind(), String.join(" ", first.names()), 1, "backup"));

        assertThat(problem(member("n3", silences(9000, "11T05:00"))).unless(accepted).accepted()).isTrue();
    }

    @ParameterizedTest(name = "{0} {4}")
    @CsvSource(delimiter = '|', textBlock = """
        AGENT   | service:web | fs:d | 10 | 25100 | 30000 | timeout       | agent-margin   | \
        service set web fs:d --limit status:10=51
        AGENT   | service:web | fs:d | 0  | 1900  | 2000  | timeout       | small-margin   | \
        service set web fs:d --limit status=4
        FENCE   | n2          | pdu  | 0  | 18000 | 20000 | login_timeout | fence-margin   | \
        config set fencedevice:pdu login_timeout=36
        FENCE   | n2          | pdu  | 0  | 65000 | 70000 | ''            | fence-margin   | ''
        DISK    | n2          | ''   | 0  | 3700  | 4000  | tko           | disk-margin    | \
        config set quorumd tko=8 totem token=15000
        ARBITER | n2          | ''   | 0  | 3700  | 4000  | tko           | arbiter-margin | \
        config set quorumd tko=8 totem token=15000
        """)
    void proposesTwiceThePeak(Timed.Kind kind, String subject, String part, int depth, long took, long limit,
            String setting, String problemKind, String command) {
        var problem = problem(member("n1", Margin.ofOne(new Timed(kind, subject, part, "status", depth),
                new Limit(limit, setting), took, 0, 0)));

        assertThat(problem.kind()).isEqualTo(problemKind);
        assertThat(String.join(" ", problem.command())).isEqualTo(command);
        assertThat(problem.remedy()).contains(command);
    }

    @Test
    void aRaisedTimeoutOfTheDiskWaitsForARestart() {
        var slow = member("n1", Margin.ofOne(Timed.ofNode(Timed.Kind.DISK, "n1"), new Limit(4000, "tko", 1000), 3700,
                1000, 0));

        assertThat(problems(FILE.formatted(15_000, "tko='8'"), slow)).map(HealthProblem::advice)
                .containsExactly("restart-qdiskd");
    }

    @Test
    void otherUsersGetTheVerdictWithoutTheSettingsOfAFenceDevice() {
        var withheld = Withheld.from(member("n1", SLOW_DEVICE));
        var problem = problem(withheld);

        assertThat(problem.identity()).isEqualTo(problem(member("n1", SLOW_DEVICE)).identity());
        assertThat(problem.cause()).isEqualTo("(only root sees the details)");
        assertThat(withheld.margins().toString()).doesNotContain("27000", "7000", "power_timeout");
        assertThat(Withheld.from(new Margins(List.of(SLOW_DEVICE), List.of())).all()).isEmpty();
    }
}
