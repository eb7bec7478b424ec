package org.quorate.prediction.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.config.ClusterConfig;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.votes.QuorumModel;

/** Quorum and fencing in predictions, by cmand's rules. */
class ClusterPredictorTest {
    /** A digit for a node's votes, with the device pdu; or m, k or s for fence_manual, kdump or scsi; - for none. */
    private static ClusterConfig config(String nodes, String sections) throws IOException {
        var text = new StringBuilder("<cluster name='c' config_version='1'>" + sections + "<clusternodes>");
        for (int id = 1; id <= nodes.length(); id++) {
            char node = nodes.charAt(id - 1);
            text.append("<clusternode name='n%d' nodeid='%d' votes='%s'><fence>%s</fence>%s</clusternode>".formatted(id,
                    id, Character.isDigit(node) ? node : '1', node == '-' ? "" : "<method name='1'><device name='"
                            + (node == 'm' ? "hand" : node == 'k' ? "dump" : node == 's' ? "disks" : "pdu")
                            + "' port='" + id + node + "'/></method>",
                    node == 's' ? "<unfence><device name='disks' action='on'/></unfence>" : ""));
        }
        return ClusterConfig.read((text + "</clusternodes><fencedevices><fencedevice name='pdu' agent='fence_apc'/>"
                + "<fencedevice name='disks' agent='fence_scsi'/>"
                + "<fencedevice name='dump' agent='fence_kdump'/>"
                + "<fencedevice name='hand' agent='fence_manual'/></fencedevices></cluster>").getBytes(UTF_8))
                .orRefuse("test");
    }

    private static ClusterPredictor predictor(Observation seen) {
        return new ClusterPredictor(seen, ServiceLoader.load(QuorumModel.class).findFirst().orElseThrow());
    }

    /** Digits are nodes, d is the disk, and c makes it a clean leave. */
    private static List<Scenario> scenario(String down) {
        return List.of(new Scenario(down.chars().filter(Character::isDigit).mapToObj(id -> "n" + (char) id).toList(),
                down.contains("d"), down.contains("c")));
    }

    private static String predict(Observation seen, String down) {
        var prediction = predictor(seen).forecast(scenario(down), Optional.of(_ -> List.of())).predictions()
                .getFirst();
        return prediction.verdict() + " " + prediction.votes().present() + "/" + prediction.votes().needed()
                + Stream.of(Remark.values()).filter(one -> one != Remark.OFFLINE)
                        .filter(one -> prediction.toString().contains(one.text())).map(one -> " " + one)
                        .collect(Collectors.joining());
    }

    /** The first nodes are members with one vote each. Only n1 has a watchdog, and pdu fails for n2. */
    private static Observation running(ClusterConfig config, int members, int disk, Optional<ClusterConfig> draft) {
        int expected = config.cman().expectedVotes();
        var epoch = new Epoch(1, IntStream.rangeClosed(1, members).mapToObj(id -> new Member(new NodeId(id),
                new NodeName("n" + id), 7, 1, 1, new TreeMap<>(Map.of("fence", 1L, "qdisk", 1L)), List.of(), 0))
                .toList(), members + disk > expected / 2, expected / 2 + 1, members + disk, null, null, null);
        var votes = new TreeMap<String, Integer>();
        config.nodeNames().forEach(name -> votes.put(name, 1));
        var record = new VotingRecord(1, new VoteTable(votes, expected - votes.size(), 0, "", 0), List.of(), List.of(),
                new TreeMap<>(Map.of("n1", new SelfFencing(1, 1))));
        return new Observation(new ServiceModel.Origin(config, Optional.empty(), draft, Map.of()),
                Optional.of(new CmanReply.Status("", 1, "c", 1, 1, expected, disk, 1, List.of(), 0, List.of(), "n1", 1,
                        List.of(), List.of(), epoch)), VotingText.write(VotingHistory.of(record)),
                List.of(new HealthProblem("fence-device-fails", "", "n2", List.of("n2", "pdu"), "", "", "", 0, "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            111   | ""                                        | 1    | ok 2/2
            111   | ""                                        | 12   | critical 1/2
            111   | ""                                        | 123  | critical 0/2
            11    | <cman two_node='1' expected_votes='1'/>   | 1    | ok 1/1 LAST_TWO
            1-    | <cman two_node='1' expected_votes='1'/>   | 2    | warning 1/1 NO_METHOD LAST_TWO
            1-    | <cman two_node='1' expected_votes='1'/>   | 2c   | ok 1/1
            11m   | ""                                        | 3    | warning 2/2 NO_METHOD
            sss   | ""                                        | 3    | warning 2/2 LEFT_RUNNING
            sss   | <fence_daemon watchdog='/dev/watchdog'/>  | 3    | ok 2/2
            ss    | <cman two_node='1' expected_votes='1'/>   | 2    | warning 1/1 LEFT_RUNNING LAST_TWO
            ss    | <cman two_node='1' expected_votes='1'/><fence_daemon watchdog='/w'/> | 2 | ok 1/1 LAST_TWO
            ---   | <fence_daemon watchdog='/dev/watchdog'/>  | 3    | ok 2/2
            ---   | <fence_daemon watchdog='/dev/watchdog'/>  | 23   | critical 1/2
            ---   | <fence_daemon watchdog='/dev/watchdog'/>  | 23c  | ok 1/1
            111   | ""                                        | 23c  | critical 1/2
            111   | <quorumd label='q'/>                      | 12   | ok 3/3
            111   | <quorumd label='q'/>                      | 1d   | critical 2/3
            11    | <quorumd arbiter='third'/>                | 2    | ok 2/2
            11    | <quorumd arbiter='third'/>                | 2d   | critical 1/2
            1111  | <cman last_node_standing='1'/>            | 34   | ok 3/3
            1111  | <cman last_node_standing='1'/>            | 12   | critical 2/3 IN_TURN
            11111 | <cman last_node_standing='1'/>            | 123c | ok 2/2
            """)
    void predictsFromTheFile(String nodes, String sections, String down, String expected) throws IOException {
        assertThat(predict(Observation.offline(config(nodes, sections)), down)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            # nodes | sections           | members | disk | draft | down | prediction
            111     | ""                   | 2     | 0    |       | 1    | critical 1/2
            111     | ""                   | 2     | 0    |       | 3    | ok 2/2
            111     | ""                   | 1     | 0    |       | ""   | critical 1/2 INQUORATE_NOW
            111     | ""                   | 3     | 0    |       | 2    | warning 2/2 BROKEN_DEVICE
            111     | ""                   | 3     | 0    | 222   | 2    | ok 4/4
            111     | ""                   | 3     | 0    | 311   | 1    | critical 2/3
            111     | ""                   | 3     | 0    | 11    | 1    | critical 1/2
            ---     | <fence_daemon watchdog='/dev/w'/> | 3 | 0 | | 1    | ok 2/2
            ---     | <fence_daemon watchdog='/dev/w'/> | 3 | 0 | | 3    | warning 2/2 NO_METHOD
            11      | ""                   | 2     | 0    | 111   | 1    | ok 2/2 NEW_NODES
            11      | <quorumd label='q'/> | 2     | 1    |       | 1    | ok 2/2
            11      | <quorumd label='q'/> | 2     | 0    |       | 1    | critical 1/2
            """)
    void predictsFromWhatRuns(String nodes, String sections, int members, int disk, String draft, String down,
            String expected) throws IOException {
        var next = draft == null ? Optional.<ClusterConfig>empty() : Optional.of(config(draft, sections));
        assertThat(predict(running(config(nodes, sections), members, disk, next), down)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1111 | ""                                      | 1  | 1
            113  | ""                                      | 0  | 0
            11   | <cman two_node='1' expected_votes='1'/> | 1  | 1
            111  | <quorumd label='q'/>                    | 2  | 0
            11   | <quorumd device='/q' votes='3'/>        | 1  | -1
            111  | <cman expected_votes='1'/>              | 1  | 1
            111  | <cman expected_votes='5'/>              | 0  | 0
            """)
    void countsTheNodesThatMayFail(String nodes, String sections, int spare, int withoutDisk) throws IOException {
        var forecast = predictor(Observation.offline(config(nodes, sections))).forecast(List.of(), Optional.empty());
        assertThat(List.of(forecast.spareNodes(), forecast.spareNodesWithoutDisk()))
                .containsExactly(spare, withoutDisk);
    }

    /** The one service, a, runs on n1, and has this outcome if n1 fails. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            # nodes | sections | finding           | fate    | reason      | problems
            111     | ""       |                   | MOVES   |             |
            11s     | ""       |                   | MOVES   |             | storage-fencing-only n3
            11k     | ""       |                   | MOVES   |             | no-fencing n3
            1-m     | ""       |                   | MOVES   |             | no-fencing n2; no-fencing n3
            ---     | <fence_daemon watchdog='/w'/> | | MOVES |            | no-fencing n2; no-fencing n3
            1-      | ""       |                   | STOPS   | NO_QUORUM   | no-fencing n2; no-spare-vote n1, n2
            111     | ""       | STATE_READ_ONLY   | STOPS   | NO_QUORUM   |
            111     | ""       |                   | STOPS   | NO_NODE     | no-failover a n1
            111     | d        |                   | STOPS   | NO_NODE     | no-second-node a n1 d
            111     | ""       | SCRIPT_UNUSABLE   | STOPS   | NOT_STARTED | no-ready-node a n1 n2
            111     | ""       |                   | STOPS   | NO_PRIMARY  | no-fit-replica a n1
            111     | ""       |                   | STOPS   | RACE        | no-failover a n1
            111     | ""       |                   | STOPS   | FROZEN      |
            111     | ""       |                   | UNKNOWN | SCRIPT      | unpredictable n1
            """)
    void predictionsBecomeProblems(String nodes, String sections, ProblemKind finding, Fate fate, Remark reason,
            String expected) throws IOException {
        var config = config(nodes, !sections.equals("d") ? sections : "<rm><failoverdomains><failoverdomain name='d'"
                + " restricted='1'><failoverdomainnode name='n1'/></failoverdomain></failoverdomains>"
                + "<service name='a' domain='d'/></rm>");
        var outcome = new Outcome("service:a", fate.text(), "n1", List.of(), List.of(),
                reason == null ? "" : reason.text(), "");
        var seen = with(running(config, nodes.length(), 0, Optional.empty()), finding);

        var problems = Readiness.of(seen, ServiceLoader.load(QuorumModel.class).findFirst().orElseThrow(),
                Optional.of(loss -> loss.nodes().contains("n1") ? List.of(outcome) : List.of()));

        assertThat(problems.stream().map(one -> one.kind() + " " + String.join(" ", one.names()))
                .collect(Collectors.joining("; "))).isEqualTo(expected == null ? "" : expected);
    }

    /** With a finding about n2 instead of the others. */
    private static Observation with(Observation seen, ProblemKind kind) {
        var findings = Stream.ofNullable(kind).map(one -> one == ProblemKind.STATE_READ_ONLY ? one.ofNode("n2")
                : one.ofService("service:a", "n2")).toList();
        assertThat(findings).allMatch(Observation::bearsOnPredictions);
        return seen.with(findings);
    }

    @ParameterizedTest
    @CsvSource({"111, 1, critical 1/2 CANNOT_RECORD", "111, 1c, critical 1/2 CANNOT_RECORD", "111, 2, ok 2/2",
        "11111, 1, ok 3/3 CANNOT_RECORD"})
    void aMemberThatCannotStoreItsRecordFailsWithAnyOther(String nodes, String down, String expected)
            throws IOException {
        var seen = running(config(nodes, ""), nodes.length(), 0, Optional.empty());

        assertThat(predict(with(seen, ProblemKind.STATE_READ_ONLY), down)).isEqualTo(expected);
    }

    @Test
    void refusesWhatTheClusterLacksAndKnowsNothingWithoutRgmanager() throws IOException {
        var predictor = predictor(running(config("111", ""), 3, 0, Optional.empty()));
        assertThatThrownBy(() -> predictor.requireKnownNames(scenario("4"))).hasMessageContaining("no node");
        assertThatThrownBy(() -> predictor.requireKnownNames(scenario("d"))).hasMessageContaining("no quorum disk");
        assertThat(predictor.forecast(scenario("1"), Optional.empty()).predictions().getFirst().verdict())
                .isEqualTo("unknown");
    }
}
