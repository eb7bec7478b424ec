package org.quorate.event.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.event.loss.NodeLoss;
import org.quorate.protocol.ccs.NodeEvents;
import org.quorate.testing.Sample;

/** An event is written as its second, the nodes that see it, and its words. Nodes have one letter. */
class HistoryTest {
    private static final long NOW = 100_000_000;
    private static final String FAILOVER = """
            103 b  silent a
            103 bc lost a
            103 bc LOST web a
            104 bc fenced a
            105 bc STARTING web c
            106 bc STARTED web c
            """;

    private static HistoryEvent event(String line) {
        var words = line.split(" +");
        long at = Long.parseLong(words[0]);
        String subject = words[3];
        ClusterEvent event = switch (words[2]) {
            case "silent" -> new NodeSuspected(subject, NodeSuspected.Sign.SILENT, 3000, "");
            case "lost", "missed" -> new ClusterEvent.NodeLost(subject, at, words[2].equals("lost"));
            case "fenced" -> new ClusterEvent.NodeFenced(subject, "agent", "b", at);
            case "joined" -> new ClusterEvent.NodeJoined(subject, at);
            case "hung" -> new ClusterEvent.CheckTimedOut(subject, 60_000);
            case "ended" -> ClusterEvent.Noticed.of(Trace.RECORD_ENDED, "");
            case "left" -> new ClusterEvent.NodeLeft(subject, at);
            case "started" -> new ClusterEvent.DaemonStarted(subject, "1", "");
            case "command" -> new ClusterEvent.CommandGiven(subject, "root");
            case "order" -> new Ordered(Ordered.Verb.valueOf(words[4]), subject, "", "root", "");
            case "version" -> new ClusterEvent.ConfigChanged(Integer.parseInt(subject), "a", "root", "update",
                    List.of());
            case "drill" -> new WalkChanged("drill", WalkChanged.Stage.valueOf(subject), "", "", "");
            default -> new ServiceChanged(subject, ServiceChanged.Step.valueOf(words[2]), words[4], false, at, "");
        };
        return new HistoryEvent(at * 1000, List.of(words[1].split("")), event);
    }

    /** Each incident as its kind, its subjects, the seconds of its events, and its outages. */
    private static List<String> incidents(String events) {
        return History.of(events.lines().map(HistoryTest::event).toList(), List.of()).incidents().stream()
                .map(one -> one.kind() + " " + one.subjects() + " "
                        + one.events().stream().map(event -> event.atMillis() / 1000).distinct().toList()
                        + one.outages().stream().map(outage -> " " + outage.service() + ":" + outage.from()
                                + outage.beganMillis() / 1000 + "-" + outage.to() + outage.endedMillis() / 1000)
                                .collect(Collectors.joining())).toList();
    }

    @Test
    void aLossHasItsFencingItsServicesAndTheReturn() {
        assertThat(incidents(FAILOVER + """
                5000 b   order web RELOCATE
                5001 bc  STOPPING web c
                5002 bc  STARTED web b
                9000 a   started cmand
                9001 abc joined a
                """)).containsExactly("NODE_LOST [a] [103, 104, 105, 106, 9000, 9001] web:a100-c106",
                "ORDER [web] [5000, 5001, 5002] web:c5001-b5002");
    }

    @Test
    void anOutageBeginsWithTheCheckThatHung() {
        assertThat(incidents("""
                100 a  hung web
                500 a  hung web
                501 ab FAILED web a
                502 ab STARTED web a
                900 ab FAILED web a
                901 ab STARTED web a
                """)).containsExactly("OTHER [] [100]", "SERVICE_FAILED [web] [500, 501, 502] web:a440-a502",
                "SERVICE_FAILED [web] [900, 901] web:a900-a901");
    }

    @Test
    void theLossOfAllNodesIsOneIncidentWithItsOutages() {
        assertThat(incidents("""
                10  ab STARTED web a
                100 a  ended -
                101 b  ended -
                160 a  started cmand
                161 b  started cmand
                162 ab joined a
                162 ab joined b
                165 ab STARTED web b
                """)).endsWith("NODE_LOST [a, b] [100, 101, 160, 161, 162, 165] web:a100-b165");
    }

    @ParameterizedTest
    @CsvSource({"104, 108, a b c", "108, 109, b c", "101, 109, ''"})
    void theLastMembersEndTogetherIfEachFollowsTheOneBefore(int second, int third, String together) {
        var events = Stream.of("100 a ended -", "101 bc lost a", second + " b ended -", third + " c ended -");

        assertThat(History.of(events.map(HistoryTest::event).toList(), List.of()).latestFault().orElseThrow()
                .endedTogether().stream().sorted().collect(Collectors.joining(" "))).isEqualTo(together);
    }

    @Test
    void anOrderThatMovesNothingDoesNotGetTheMovesOfALaterDrill() {
        assertThat(incidents("""
                10 a  order web RESET_FAILURES
                30 a  drill BEGAN
                40 ab STOPPING web a
                41 ab STARTED web b
                """)).containsExactly("ORDER [web] [10]", "WALK [drill] [30, 40, 41] web:a40-b41");
    }

    @Test
    void aRecordThatEndsAfterAnOrderlyLeaveIsNoLoss() {
        assertThat(incidents("""
                100 b left a
                500 a ended -
                """)).noneMatch(incident -> incident.startsWith("NODE_LOST"));
    }

    @Test
    void aSecondLossAfterTheReturnIsAnotherIncident() {
        assertThat(incidents(FAILOVER + """
                108 abc joined a
                110 bc  lost a
                """)).containsExactly("NODE_LOST [a] [103, 104, 105, 106, 108] web:a100-c106", "NODE_LOST [a] [110]");
    }

    @Test
    void aNodeThatWasCutOffHasLostNobody() {
        assertThat(incidents("""
                90  a  missed b
                90  a  missed c
                90  a  LOST db b
                90  a  STOPPING web a
                """ + FAILOVER)).containsExactly("NODE_LOST [a] [90, 103, 104, 105, 106] web:a90-c106");
    }

    @Test
    void theLoserOfARaceHasLostNobody() {
        assertThat(incidents("""
                10 a lost b
                10 a LOST db b
                10 b lost a
                12 b fenced a
                """)).containsExactly("NODE_LOST [a] [10, 12]");
    }

    @Test
    void aLossThatCostsTheQuorumLeavesItsOutageOpen() {
        assertThat(incidents("""
                10 c missed a
                10 c missed b
                10 c LOST db b
                """)).containsExactly("NODE_LOST [a, b] [10] db:b10-0");
    }

    @Test
    void anOrderOrAFailedStopBelongsToTheLossThatItCauses() {
        assertThat(incidents("""
                100 b command fence_node
                101 b order a FENCE
                """ + FAILOVER)).containsExactly("NODE_LOST [a] [100, 101, 103, 104, 105, 106] web:a100-c106");
        assertThat(incidents("""
                80 abc FAILED web a
                90 abc STOP_FAILED web a
                """ + FAILOVER)).containsExactly("NODE_LOST [a] [80, 90, 103, 104, 105, 106] web:a80-c106");
    }

    @Test
    void twoFailuresAtOnceStayApartAndASlowRecoveryStaysTogether() {
        assertThat(incidents("""
                10  ab FAILED web a
                11  ab FAILED db b
                12  ab START_FAILED web a
                13  ab STARTED db b
                900 ab STARTED web b
                """)).containsExactly("SERVICE_FAILED [web] [10, 12, 900] web:a10-b900",
                "SERVICE_FAILED [db] [11, 13] db:b11-b13");
    }

    @Test
    void anUpdateAndADrillHaveWhatTheyCause() {
        assertThat(incidents("""
                10  a  command apply
                11  ab version 2
                12  ab STOPPING web a
                13  ab STARTED web a
                20  a  drill BEGAN
                21  a  order web RELOCATE
                400 a  left b
                800 a  drill FINISHED
                900 ab joined b
                """)).containsExactly("UPDATE [] [10, 11, 12, 13] web:a12-a13", "WALK [drill] [20, 21, 400, 800]",
                "MEMBERSHIP [] [900]");
    }

    /** A node's record of some events, by a clock that was so far ahead, and with copies of all orders. */
    private static NodeEvents record(String node, List<HistoryEvent> events, long wasAhead, long isAhead) {
        return new NodeEvents(node, "", isAhead, 1, EventBytes.of(events.stream()
                .filter(one -> one.nodes().contains(node) || one.event() instanceof ClusterEvent.Relayed)
                .map(one -> new Recorded(one.nodes().contains(node) ? node : one.nodes().getFirst(),
                        one.atMillis() + wasAhead, one.event())).toList()));
    }

    @Test
    void aClockThatHasBeenCorrectedSinceMisplacesNothing() {
        var events = FAILOVER.replace("103 b ", "102 b ").lines().map(HistoryTest::event).toList();

        assertThat(History.of(List.of(record("c", events, 0, 0), record("b", events, 90_000, 0)), NOW).events())
                .isEqualTo(events);
    }

    @Test
    void aStopThatCostsTheNodeHasItsOutageInThatLoss() {
        assertThat(incidents("""
                70 abc order web RELOCATE
                71 abc STOPPING web a
                90 abc STOP_FAILED web a
                """ + FAILOVER.replace("103 bc LOST web a\n", "")).getLast()).startsWith("NODE_LOST [a]")
                .endsWith(" web:a71-c106");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order web RESTART", "lost a", "silent a", "ended -", "FAILED web a", "hung web"})
    @Timeout(value = 200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void fiveFullRecordsOfOneRepeatedEventAreRead(String words) {
        var repeated = event("1000 b " + words).event();
        byte[] events = EventBytes.of(IntStream.range(0, 80_000).mapToObj(at -> new Recorded("b", at, repeated))
                .toList());

        var history = History.of(Stream.of("b", "c").map(node -> new NodeEvents(node, "", 0, 1, events)).toList(), NOW);

        assertThat(history.events()).hasSize(80_000);
        assertThat(NodeLoss.latest(history, "a").isPresent()).isEqualTo(words.equals("lost a"));
        assertThat(NodeLoss.latest(history, "b").isPresent()).isEqualTo(words.equals("ended -"));
    }

    @Test
    void anOrderOutlastsItsNodeAndARepeatedOneStandsTwice() {
        var events = Stream.of("10 a order web RESTART", "20 a order web RESTART").map(HistoryTest::event).toList();

        assertThat(History.of(List.of(record("b", events, 0, 0), NodeEvents.missing("a", "off"),
                record("c", events, 0, 0)), NOW).events()).isEqualTo(events);
    }

    @Test
    void randomRecordsWithRandomClocksGiveEachEventOnceAndInOneIncident() {
        var common = List.of("lost a", "lost b", "missed c", "fenced a", "joined a", "joined b", "left c", "version 3",
                "LOST web a", "FAILED web b", "STOP_FAILED web a", "STOPPING web a", "STARTED web c");
        var own = List.of("silent a", "started cmand", "command x", "order a KILL", "order web STOP", "drill BEGAN",
                "drill FAILED");
        for (int seed = 0; seed < Sample.of(300); seed++) {
            var random = new Random(seed + Long.getLong("quorate.first", 0));
            var events = new ArrayList<HistoryEvent>();
            for (int at = 10_000; events.size() < 40; at += 1 + random.nextInt(random.nextBoolean() ? 5 : 900)) {
                events.add(event(at + (random.nextBoolean() ? " abc " + common.get(random.nextInt(common.size()))
                        : " " + "abc".charAt(random.nextInt(3)) + " " + own.get(random.nextInt(own.size())))));
            }
            long ofB = random.nextInt(-7_200_000, 7_200_000);
            long ofC = random.nextInt(-2000, 2000);

            var history = History.of(List.of(record("a", events, 0, 0), record("b", events, ofB, ofB),
                    record("c", events, ofC, ofC)), NOW);

            assertThat(history.events()).as("seed %d", seed).isEqualTo(History.of(events, List.of()).events());
            assertThat(history.incidents().stream().flatMap(one -> one.events().stream())).as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(history.events());
            assertThat(history.incidents()).as("seed %d", seed).map(Incident::id).doesNotHaveDuplicates();
        }
    }

    @Test
    void twoCommandsAtOnceEachKeepTheirService() {
        assertThat(incidents("""
                100 a command move
                101 a command move
                102 a order web RELOCATE
                103 a order db RELOCATE
                104 ab STOPPING web a
                105 ab STOPPING db a
                """)).containsExactly("ORDER [db] [100, 103, 105] db:a105-0", "ORDER [web] [101, 102, 104] web:a104-0");
    }
}
