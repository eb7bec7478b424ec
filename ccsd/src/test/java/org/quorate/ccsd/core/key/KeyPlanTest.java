package org.quorate.ccsd.core.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.testing.Sample;
import org.quorate.wire.Refused;

class KeyPlanTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = 700 * Integer.getInteger("quorate.factor", 1);

    /** A state is written {@code a} for one key, {@code a+b} when b is accepted, {@code a>b} after the switch. */
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # n1 n2 n3    | first | step            | because
          a a a       | true  | BEGIN  [n1]     | the lowest name creates the key
          a a+b a     | true  | SHARE b [n2]    | an interrupted change is resumed, whoever began it
          a+b a+b a+b | false | SWITCH b [n1, n2, n3] | all accept it
          a>b a+b a   | false | SHARE b [n1]    | a node that joined meanwhile gets the key first
          a>b a+b a>b | false | SWITCH b [n2]   | nobody drops before all have switched
          b a>b a>b   | false | DROP b [n2, n3] | all have switched
          b b b       | false | done            | all have only the new key
          a+c a+b a   | true  | SHARE b [n2]    | of two new keys the lower wins
          a>c a+b a   | true  | SHARE c [n1]    | unless one is in use
          b+c b+c a+b | true  | SWITCH b [n3]   | a node that missed the end of the last change catches up first
        """)
    void choosesTheNextStep(String states, boolean first, String step, String because) {
        var members = new TreeMap<String, KeyState>();
        for (String state : states.split(" ")) {
            members.put("n" + (members.size() + 1),
                    new KeyState(state.substring(0, 1), state.substring(state.length() - 1), !state.contains("+")));
        }
        assertThat(KeyPlan.next(members, first).map(plan -> plan.step().action() + " " + plan.step().to() + " "
                + plan.nodes()).orElse("done")).as(because).isEqualTo(step);
    }

    @ParameterizedTest(name = "{0} commands at once")
    @ValueSource(ints = {1, 2})
    void noFaultSplitsTheMembersAndARerunFinishes(int commands) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + Sample.of(SEEDS); seed++) {
            try {
                run(new Random(seed), commands);
            } catch (AssertionError wrong) {
                throw new AssertionError("seed " + seed + ": " + wrong.getMessage(), wrong);
            }
        }
    }

    private static void run(Random random, int commands) {
        var cluster = new KeyCluster(random);
        var running = new ArrayList<KeyCluster.Command>();
        int calm = 6 + random.nextInt(60);
        for (int turns = random.nextInt(200); turns > 0; turns--) {
            running.removeIf(command -> command.ended);
            if (running.size() < commands) {
                running.add(cluster.command());
            }
            switch (random.nextInt(calm)) {
                case 0 -> cluster.leave(cluster.anyNode(), random.nextBoolean());
                case 1, 2 -> cluster.join(cluster.anyNode());
                case 3 -> cluster.catchUp(cluster.anyNode());
                case 4 -> running.getFirst().ended |= random.nextInt(4) == 0;
                default -> cluster.deliver();
            }
            cluster.assertMembersHearEachOther();
            if (commands == 1 && !cluster.steady.stream()
                    .allMatch(one -> cluster.steady.stream().allMatch(other -> cluster.meet(one, other)))) {
                throw new AssertionError(cluster.steady + " would not meet after a power cut: " + cluster.disks);
            }
        }
        running.forEach(command -> command.ended = true);
        while (cluster.deliver()) {
            cluster.assertMembersHearEachOther();
        }
        cluster.finish();
    }

    @ParameterizedTest(name = "{0} nodes, {1} members, {2} {3}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | members | epoch   | cluster.conf                           | refusal
          3     | 2       | quorate | ''                                     | ''
          4     | 2       | quorate | ''                                     | ''
          2     | 1       | quorate | <cman two_node="1" expected_votes="1"/> | ''
          3     | 1       | alone   | ''                                     | not a member of a quorate cluster
          3     | 2       | victim  | ''                                     | n3 has failed and is not fenced
          3     | 1       | quorate | ''                                     | (n2, n3) have enough votes
          3     | 2       | quorate | <cman expected_votes="1"/>             | (n3) have enough votes
          3     | 3       | quorate | <totem secauth="off"/>                 | no key is in use
        """)
    void refusesWhereAbsentNodesCouldBecomeARival(int nodes, int members, String kind, String settings,
            String refusal) throws Exception {
        String text = "<cluster name='c' config_version='1'>" + settings + IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> "<clusternode name='n%1$d' nodeid='%1$d'/>".formatted(id))
                .collect(Collectors.joining("", "<clusternodes>", "</clusternodes></cluster>"));
        var config = ClusterConfig.read(text.getBytes(StandardCharsets.UTF_8)).toStart().orRefuse("cluster.conf");
        var present = IntStream.rangeClosed(1, members).mapToObj(id ->
                new Member(new NodeId(id), new NodeName("n" + id), 1, 1, 1, null, null, 0)).toList();
        var victims = kind.equals("victim") ? List.of(new Victim(new NodeId(3), new NodeName("n3"), 1)) : null;
        var epoch = new Epoch(1, present, !kind.equals("alone"), 1, members, null, null, victims);

        String line = KeyPlan.obstacle(epoch, config).map(Refused::line).orElse("");

        assertThat(line).contains(refusal);
        assertThat(line.isEmpty()).as(line).isEqualTo(refusal.isEmpty());
    }
}
