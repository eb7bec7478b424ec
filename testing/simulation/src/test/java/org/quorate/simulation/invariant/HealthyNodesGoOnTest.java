package org.quorate.simulation.invariant;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;

/** Three nodes have settled, and then the cmand of node 1 is ended. */
class HealthyNodesGoOnTest {
    private static final List<NodeId> NODES = Stream.of(1, 2, 3).map(NodeId::new).toList();

    private final World world = new World(1, _ -> { });

    @ParameterizedTest(name = "watchdog {0}, disturbed {1}, left {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # watchdog | disturbed | left | verdict
          false    | ''        | ''   | are a majority
          false    | 3         | ''   | are a majority
          false    | 1         | ''   | ''
          false    | 23        | ''   | ''
          false    | ''        | 23   | ''
          true     | ''        | 23   | have only left in order
          true     | 3         | 2    | ''
        """)
    void judgesTheLossOfANode(boolean watchdog, String disturbed, String left, String verdict) {
        var invariant = settled(watchdog);
        nodes(disturbed).forEach(node -> invariant.judge(new WorldEvent.Disturbed(List.of(node), world.time().now())));
        nodes(left).forEach(node -> {
            invariant.judge(new WorldEvent.SaidGoodbye(node));
            assertThat(invariant.judge(new WorldEvent.CmandEnded(node))).isEmpty();
        });

        var found = invariant.judge(new WorldEvent.CmandEnded(NODES.getFirst()));

        assertThat(found.isPresent()).isEqualTo(!verdict.isEmpty());
        assertThat(found.orElse("")).endsWith(verdict);
    }

    private static Stream<NodeId> nodes(String digits) {
        return NODES.stream().filter(node -> digits.contains(node.toString()));
    }

    private HealthyNodesGoOn settled(boolean watchdog) {
        var conf = "<cluster name='c' config_version='1'><fence_daemon" + (watchdog ? " watchdog='/dev/watchdog'" : "")
                + "/><clusternodes>" + NODES.stream().map(id -> "<clusternode name='n" + id + "' nodeid='" + id + "'/>")
                        .collect(Collectors.joining()) + "</clusternodes></cluster>";
        var config = ClusterConfig.read(conf.getBytes(UTF_8)).config().orElseThrow();
        var invariant = new HealthyNodesGoOn(world, () -> config, new RunningResources(world));
        var members = NODES.stream().map(id -> new Member(id, new NodeName("n" + id), 1, 1, 1, new TreeMap<>(),
                List.of(), 0)).toList();
        for (var member : members) {
            world.add(member.id(), member.name()).powerOn();
            invariant.judge(new WorldEvent.EpochInstalled(member.id(),
                    new Epoch(1, members, true, 2, 3, List.of(), List.of(), List.of())));
        }
        world.time().runUntil(world.time().now().plus(Duration.ofSeconds(30)));
        return invariant;
    }
}
