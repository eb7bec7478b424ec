package org.quorate.health.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;

/** The cluster has the nodes a, b and c, in the order of their ids. */
class PausedNodesTest {
    @ParameterizedTest(name = "node {0} is paused, and the nodes become {1}")
    @CsvSource({"3, ab, c is paused", "2, ab,", "3, acb, c is paused", "1, abcd, the new node d", "0, abcd,",
        "1, abc,"})
    void refusesToForgetAPause(int paused, String next, String danger) {
        assertThat(PausedNodes.dangers(List.of(paused), cluster("abc"), cluster(next))).hasSize(danger == null ? 0 : 1)
                .allMatch(line -> line.startsWith(danger));
    }

    private static ClusterConfig cluster(String nodes) {
        return ClusterConfig.read(IntStream.range(0, nodes.length())
                .mapToObj(at -> "<clusternode name='" + nodes.charAt(at) + "' nodeid='" + (at + 1) + "'/>")
                .collect(Collectors.joining("", "<cluster name='x' config_version='1'><clusternodes>",
                        "</clusternodes></cluster>")).getBytes(UTF_8)).config().orElseThrow();
    }
}
