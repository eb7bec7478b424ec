package org.quorate.api.ccs.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Victim;
import org.quorate.config.ClusterConfig;

/** The effect of a new cluster.conf on a running cluster. */
class ClusterChangeTest {
    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # expected | present | needed before | two_node | members | needed | because
          3        | 3       | 2             | false    | 3       | 2      | two of three are more than half
          4        | 2       | 2             | false    | 2       | 2      | a fourth while the third is off: half go on
          5        | 2       | 2             | false    | 2       | 3      | two more while one is off: less than half
          4        | 4       | 2             | false    | 4       | 3      | all are there
          2        | 2       | 2             | false    | 2       | 2      | both of two
          1        | 2       | 2             | true     | 2       | 1      | each of two
          1        | 3       | 2             | true     | 3       | 2      | two_node says nothing of three
          5        | 3       | 3             | false    | 3       | 3      | three of five
          7        | 3       | 3             | false    | 3       | 4      | three of seven
        """)
    void quorumIsAsCmandCountsIt(int expected, int present, int before, boolean twoNode, int members, int needed,
            String because) {
        assertThat(QuorumOutlook.needed(expected, present, before, twoNode, members)).as(because).isEqualTo(needed);
    }

    private static ClusterConfig file(int version, String... nodes) {
        var text = new StringBuilder("<cluster name='a' config_version='" + version + "'><cman port='5405'/>"
                + "<clusternodes>");
        for (var node : nodes) {
            var parts = node.split("=");
            text.append("<clusternode name='").append(parts[0]).append("' nodeid='").append(parts[1])
                    .append("'><fence><method name='1'><device name='d'/></method></fence></clusternode>");
        }
        text.append("</clusternodes><fencedevices><fencedevice name='d' agent='fence_x'/></fencedevices></cluster>");
        return ClusterConfig.read(text.toString().getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    private static Epoch epoch(List<Victim> victims, int... members) {
        return new Epoch(5, Arrays.stream(members).mapToObj(id -> new Member(new NodeId(id), new NodeName("n" + id), 1,
                1, 1, null, List.of(), 0)).toList(), true, 2, members.length, List.of(), List.of(), victims);
    }

    private static final String[] THREE = {"n1=1", "n2=2", "n3=3"};

    private static List<String> dangers(Epoch epoch, String... nodes) {
        return new ClusterChange(epoch, file(1, THREE), file(2, nodes)).dangers();
    }

    @Test
    void anAbsentNodeMayGoAndAnotherCome() {
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2")).isEmpty();
        assertThat(dangers(epoch(List.of(), 1, 2, 3), "n1=1", "n2=2", "n3=3", "n4=4")).isEmpty();
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2", "n4=3")).isEmpty();
    }

    @Test
    void aMemberNeitherGoesNorGetsAnotherNumber() {
        assertThat(dangers(epoch(List.of(), 1, 2, 3), "n1=1", "n2=2")).singleElement().asString()
                .startsWith("n3 is a member and is missing in this file; stop cman there first");
        assertThat(dangers(epoch(List.of(), 1, 2, 3), "n1=1", "n2=3", "n3=2")).hasSize(2)
                .anyMatch(line -> line.startsWith("n2 is a member with nodeid 2 and has nodeid 3 in this file"));
    }

    @Test
    void neitherDoesANodeThatHasToBeFenced() {
        var victim = List.of(new Victim(new NodeId(3), new NodeName("n3"), 5));
        assertThat(dangers(epoch(victim, 1, 2), "n1=1", "n2=2")).singleElement().asString()
                .contains("n3 failed and is not fenced yet", "fence_ack_manual n3");
        assertThat(dangers(epoch(victim, 1, 2), "n1=1", "n2=2", "n4=3", "n3=4")).singleElement().asString()
                .contains("n3 failed and is not fenced yet with nodeid 3 and has nodeid 4");
    }

    @Test
    void explainsHowToUndoALossOfQuorum() {
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2", "n3=3", "n4=4", "n5=5")).singleElement().asString()
                .contains("2 votes present, 3 needed, absent: n3, n4, n5", "'cman_tool expected -e 2'",
                        "'ccs_tool rollback 1'");
    }

    @Test
    void settingsByWhichNodesHearEachOtherAreNamed() {
        var now = file(1, THREE);
        var next = ClusterConfig.read(("<cluster name='a' config_version='2'><cman port='6809'><multicast "
                + "addr='239.1.1.1'/></cman><totem token='3000'/><clusternodes>" + Stream.of(1, 2, 3)
                .map(id -> "<clusternode name='n" + id + "' nodeid='" + id + "'/>").reduce("", String::concat)
                + "</clusternodes></cluster>").getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
        assertThat(RingSettings.differences(now, now)).isEmpty();
        assertThat(RingSettings.differences(now, next)).containsExactly("port", "multicast", "token");
        assertThat(new ClusterChange(epoch(List.of(), 1, 2, 3), now, next).notices()).singleElement().asString()
                .startsWith("These settings take effect only after all nodes have been stopped at the same time: port,"
                        + " multicast, token.");
    }
}
