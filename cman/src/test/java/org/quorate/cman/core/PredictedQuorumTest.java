package org.quorate.cman.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cman.core.decision.SupposedClusters;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.testing.Sample;
import org.quorate.time.Chance;
import org.quorate.votes.PredictionVotes;

/** The predicted votes are those that whole memberships come to, after any failures, fencings and commands. */
class PredictedQuorumTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 70) * Integer.getInteger("quorate.factor", 1);

    private final SimulatedCluster cluster = new SimulatedCluster();

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + Sample.of(SEEDS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void predictsEachFailureUntilQuorumIsLost(long seed) throws IOException {
        var chance = Chance.of(seed);
        var config = config(chance);
        config.nodes().forEach(node ->
                cluster.start(node.id(), node.id(), "c", Settings.of(config, node), 0L));
        notice();
        assertThat(new SupposedClusters().started(config).votes()).isEqualTo(votes());
        while (votes().quorate() && members().size() > 1) {
            if (chance.permille(300)) {
                ask(chance.permille(500) ? new CmanRequest.SetExpectedVotes(chance.between(1, 7))
                        : new CmanRequest.SetVotes("node" + chance.oneOf(members()), chance.between(1, 3)));
            }
            var lost = Stream.generate(() -> chance.oneOf(members())).limit(chance.between(1, members().size() / 2))
                    .distinct().toList();
            var before = status();
            var predicted = new SupposedClusters()
                    .running(config, before, VotingText.write(cluster.file(members().getFirst())))
                    .without(lost.stream().map(id -> "node" + id).toList(), false);
            lost.forEach(cluster::crash);
            notice();
            assertThat(predicted.votes()).as("%s of %s", lost, before).isEqualTo(votes());
            if (chance.permille(800)) {
                lost.forEach(id -> ask(new CmanRequest.ReportFenced(new NodeId(id), status().epoch(), "agent")));
            }
        }
    }

    /** A file is the votes of n1, n2 and so on, followed by an option. The members are the first nodes. */
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # now       | members | next            | then | needed | because
        111         | 3       | 111             | 3    | 2      | nothing changes
        111         | 2       | 11111           | 2    | 2      | added nodes have no votes yet
        111         | 2       | 11111 expect=5  | 2    | 2      | nor if expected_votes counts them
        1111        | 3       | 111             | 3    | 2      | a removed node's vote goes
        111         | 2       | 113             | 2    | 3      | an absent node gets more votes
        111         | 2       | 311             | 4    | 3      | a member gets more votes
        111         | 3       | 111 expect=5    | 3    | 3      | votes that nobody has
        111         | 2       | 111 disk=2      | 2    | 3      | a new disk is not present yet
        111 disk=2  | 1       | 111 disk=3      | 4    | 4      | a present disk gets more votes
        111         | 2       | 11 two_node     | 2    | 1      | each of two
        11 two_node | 2       | 111             | 2    | 2      | the end of two_node
        1111        | 4       | 1111 last       | 5    | 3      | the lowest id breaks a tie
        11111 last  | 3       | 11115 last      | 3    | 2      | a fenced node's votes stay away
        """)
    void countsTheMembersByTheVotesOfAnUpdate(String now, int members, String next, int then, int needed,
            String because) throws IOException {
        var config = file(now);
        var absent = config.nodes().stream().skip(members).map(NodeConfig::name).toList();

        assertThat(new SupposedClusters().started(config).without(absent, false).fenced().proposed(file(next)))
                .as(because).contains(new PredictionVotes(then >= needed, then, needed));
    }

    private static ClusterConfig file(String words) throws IOException {
        String votes = words.split(" ")[0];
        var option = words.substring(votes.length()).strip().split("=");
        String nodes = IntStream.rangeClosed(1, votes.length()).mapToObj(id ->
                "<clusternode name='n%d' nodeid='%d' votes='%c'/>".formatted(id, id, votes.charAt(id - 1)))
                .collect(Collectors.joining());
        return ClusterConfig.read(("<cluster name='a' config_version='1'><clusternodes>" + nodes + "</clusternodes>"
                + switch (option[0]) {
                    case "expect" -> "<cman expected_votes='" + option[1] + "'/>";
                    case "disk" -> "<quorumd label='q' votes='" + option[1] + "'/>";
                    case "two_node" -> "<cman two_node='1' expected_votes='1'/>";
                    case "last" -> "<cman last_node_standing='1'/>";
                    default -> "";
                } + "</cluster>").getBytes(UTF_8)).orRefuse("test");
    }

    private static ClusterConfig config(Chance chance) throws IOException {
        int count = chance.between(2, 7);
        String cman = count == 2 && chance.permille(600) ? "two_node='1' expected_votes='1'"
                : chance.oneOf(List.of("", "last_node_standing='1'", "expected_votes='" + (count + 1) + "'"));
        boolean weighted = count > 2 && chance.permille(400);
        String nodes = IntStream.rangeClosed(1, count).mapToObj(id -> "<clusternode name='node" + id + "' nodeid='" + id
                + "' votes='" + (weighted ? chance.between(1, 3) : 1) + "'/>").collect(Collectors.joining());
        return ClusterConfig.read(("<cluster name='c' config_version='1'><cman " + cman + "/><clusternodes>" + nodes
                + "</clusternodes></cluster>").getBytes(UTF_8)).orRefuse("test");
    }

    private List<Integer> members() {
        return List.copyOf(cluster.nodes().keySet());
    }

    private void notice() {
        cluster.view(members());
        cluster.settle();
        cluster.pass(Duration.ofSeconds(30));
    }

    private void ask(CmanRequest request) {
        cluster.ask(members().getFirst(), 1, request);
        cluster.settle();
    }

    private CmanReply.Status status() {
        cluster.told();
        ask(new CmanRequest.StatusQuery());
        return cluster.told().stream().flatMap(told ->
                told.effect() instanceof MembershipEffect.Reply(_, _, CmanReply.Status status) ? Stream.of(status)
                        : Stream.empty()).findFirst().orElseThrow();
    }

    private PredictionVotes votes() {
        var epoch = status().present();
        return new PredictionVotes(epoch.quorate(), epoch.votes(), epoch.quorum());
    }
}
