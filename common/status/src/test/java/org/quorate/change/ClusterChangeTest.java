package org.quorate.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.votes.PredictionVotes;

/** The effect of a new cluster.conf on a running cluster. */
class ClusterChangeTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | next        | refused | because
          1       | 111         | true    | the absent node would not know the new one
          1       | 11          | true    | the absent node would still take over alone
          1       | 11 two_node | false   | two_node stays
          2       | 111         | false   | both nodes get the file
        """)
    void twoNodeEndsOnlyWithBothNodes(int members, String next, boolean refused, String because) {
        var dangers = change(first(members, members, 1), votes("11 two_node"), votes(next)).dangers();
        assertThat(dangers).as(because).hasSize(refused ? 1 : 0)
                .allMatch(line -> line.startsWith("n2 is absent and could take over by its old two_node file"));
    }

    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # now      | members | votes | quorum | next        | remedy                    | because
        11 disk=1  | 2       | 3     | 2      | 11 two_node | ''                        | both nodes are a majority
        11 disk=1  | 1       | 2     | 2      | 11 two_node | start n2 first            | the survivor needs the disk
        11 disk=1  | 1       | 2     | 2      | 11 disk=0   | start n2 first            | or its votes
        11 disk=1  | 1       | 2     | 2      | 11 disk=2   | ''                        | the disk stays
        111 disk=2 | 2       | 4     | 3      | 111         | start n3 first            | only the new votes would do
        11 disk=3  | 2       | 5     | 3      | 11          | its votes first           | the disk outvotes all nodes
        """)
    void aDiskGoesOnlyIfTheMembersDoNotNeedIt(String now, int members, int votes, int quorum, String next,
            String remedy, String because) {
        var dangers = change(first(members, votes, quorum), votes(now), votes(next)).dangers();
        assertThat(dangers).as(because).hasSize(remedy.isEmpty() ? 0 : 1)
                .allMatch(line -> line.startsWith("the members need the quorum disk's votes") && line.endsWith(remedy));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # now        | members | next | refused | because
          111        | 1       | 1111 | true    | the absent nodes would not fence the new one
          111        | 2       | 1111 | false   | each majority has a node with the new file
          111 disk=2 | 1       | 1111 | false   | the absent nodes would need the disk and its record
          111        | 1       | 211  | false   | no node is new
        """)
    void noNodeIsAddedBehindAnAbsentMajority(String now, int members, String next, boolean refused, String because) {
        assertThat(change(first(members, members, 1), votes(now), votes(next)).dangers()).as(because)
                .filteredOn(line -> line.contains("could take over by their old cluster.conf"))
                .hasSize(refused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"0, __stopped='1', 1", "0, options='from-file:/a', 1", "0, __health='/a', 0", "7, __stopped='1', 0"})
    void whatTheLastReleaseWouldMisreadWaitsForItsUpgrade(int release, String setting, int dangers) {
        var all = first(3, 3, 2);
        var epoch = new Epoch(1, all.members(), true, 2, 3, List.of(), List.of(), List.of(), List.of(), null, release);
        var next = read(text("111").replace("</cluster>", "<rm><service name='a'><fs name='b' device='/dev/b'"
                + " mountpoint='/b' " + setting + "/></service></rm></cluster>"));

        assertThat(change(epoch, votes("111"), next).dangers()).hasSize(dangers);
    }

    @Test
    void aNewNodeReplacesOneOfTwoOnlyByForce() {
        var two = votes("11 two_node");
        var replaced = read(text("11 two_node").replace("n2", "n3"));
        assertThat(change(first(1, 1, 1), two, replaced).dangers()).singleElement().asString()
                .startsWith("n2 is absent");
    }

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        <clusterfs ref='shared'/> | <fs name='f' device='/dev/sdb' mountpoint='/m'/> | true
        <clusterfs ref='shared'/> | <fs name='f' device='/dev/sdc' mountpoint='/m'/> | false
        <clusterfs ref='shared'/> | <clusterfs ref='shared'/>                        | false
        ""                        | <fs name='f' device='/dev/sdb' mountpoint='/m'/> | false
        """)
    void aClusterFileSystemBecomesExclusiveOnlyInTwoSteps(String now, String next, boolean refused) {
        var file = text("111").replace("</cluster>", "<rm><resources><clusterfs name='shared' device='/dev/sdb'"
                + " mountpoint='/s'/></resources><service name='s'>%s</service></rm></cluster>");

        assertThat(change(first(3, 3, 2), read(file.formatted(now)), read(file.formatted(next))).dangers())
                .hasSize(refused ? 1 : 0).allMatch(line -> line.contains("may still be mounted"));
    }

    private static ClusterChange change(Epoch epoch, ClusterConfig now, ClusterConfig next) {
        return new ClusterChange(epoch, now, next, Optional.empty());
    }

    /** A file is the votes of n1, n2 and so on, followed by its options; the members are the first nodes. */
    private static ClusterConfig votes(String file) {
        return read(text(file));
    }

    private static String text(String file) {
        var words = file.split(" ");
        var text = new StringBuilder("<cluster name='a' config_version='1'><clusternodes>");
        for (int id = 1; id <= words[0].length(); id++) {
            text.append("<clusternode name='n%d' nodeid='%d' votes='%c'/>".formatted(id, id, words[0].charAt(id - 1)));
        }
        var option = (words.length > 1 ? words[1] : "").split("=");
        return text + "</clusternodes>" + switch (option[0]) {
            case "disk" -> "<quorumd label='q' votes='" + option[1] + "'/>";
            case "two_node" -> "<cman two_node='1' expected_votes='1'/>";
            default -> "";
        } + "</cluster>";
    }

    private static ClusterConfig read(String text) {
        return ClusterConfig.read(text.getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    private static Epoch first(int members, int votes, int quorum) {
        return new Epoch(5, epoch(List.of(), IntStream.rangeClosed(1, members).toArray()).members(), true, quorum,
                votes, List.of(), List.of(), List.of());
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
        return read(text.toString());
    }

    private static Epoch epoch(List<Victim> victims, int... members) {
        return new Epoch(5, Arrays.stream(members).mapToObj(id -> new Member(new NodeId(id), new NodeName("n" + id), 1,
                1, 1, null, List.of(), 0)).toList(), true, 2, members.length, List.of(), List.of(), victims);
    }

    private static final String[] THREE = {"n1=1", "n2=2", "n3=3"};

    private static List<String> dangers(Epoch epoch, String... nodes) {
        return change(epoch, file(1, THREE), file(2, nodes)).dangers();
    }

    @Test
    void anAbsentNodeMayGoAndAnotherCome() {
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2")).isEmpty();
        assertThat(dangers(epoch(List.of(), 1, 2, 3), "n1=1", "n2=2", "n3=3", "n4=4")).isEmpty();
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2", "n4=3")).isEmpty();
        assertThat(dangers(epoch(List.of(), 1, 2), "n1=1", "n2=2", "n3=3", "n4=4", "n5=5")).isEmpty();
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
    void refusesVotesOfWhichTheMembersLackAMajority() {
        assertThat(new ClusterChange(first(2, 2, 2), votes("111"), votes("113"),
                Optional.of(new PredictionVotes(false, 2, 3))).dangers()).containsExactly(
                "the members would have no majority of the new votes: 2 votes present, 3 needed; start n3 first. After"
                        + " a forced update, the old votes stay until the members have that majority");
    }

    @Test
    void settingsByWhichNodesHearEachOtherAreNamed() {
        var now = file(1, THREE);
        var next = ClusterConfig.read(("<cluster name='a' config_version='2'><cman port='6809'><multicast "
                + "addr='239.1.1.1'/></cman><totem token='3000'/><clusternodes>" + Stream.of(1, 2, 3)
                .map(id -> "<clusternode name='n" + id + "' nodeid='" + id + "'/>").reduce("", String::concat)
                + "</clusternodes></cluster>").getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
        assertThat(RingSettings.differences(now, now)).isEmpty();
        assertThat(RingSettings.differences(now, next)).containsExactly("port", "multicast");
        assertThat(change(epoch(List.of(), 1, 2, 3), now, next).notices()).singleElement().asString()
                .startsWith("These settings take effect only after all nodes have been stopped at the same time: port,"
                        + " multicast.");
    }

    @Test
    void aTokenNeedsAFullStopOnlyIfTheQuorumDiskDerivesItsTimingFromIt() {
        assertThat(RingSettings.differences(withDisk(20000, ""), withDisk(30000, "")))
                .containsExactly("tko of the quorum disk");
        assertThat(RingSettings.differences(withDisk(20000, "tko='5'"), withDisk(30000, "tko='5'"))).isEmpty();
    }

    private static ClusterConfig withDisk(int token, String timing) {
        return ClusterConfig.read(("<cluster name='a' config_version='1'><totem token='" + token + "'/><quorumd "
                + "label='q' " + timing + "/><clusternodes><clusternode name='n1' nodeid='1'/></clusternodes>"
                + "</cluster>").getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }
}
