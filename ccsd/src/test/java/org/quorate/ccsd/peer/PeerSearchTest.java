package org.quorate.ccsd.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.Document;
import org.quorate.config.NodeConfig;
import org.quorate.time.Moment;

class PeerSearchTest {
    @ParameterizedTest(name = "{0} nodes that are {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | their state | seconds between searches | asked in three searches
          8     | quorate     | 1  | 8 8 8
          20    | quorate     | 1  | 2 2 2
          20    | starting    | 1  | 20 2 20
          20    | starting    | 61 | 20 20 20
          20    | off         | 1  | 20 2 20
          20    | newer       | 1  | 20 20 20
          20    | on old port | 1  | 20 20 20
        """)
    void asksAllUnlessASampleSettlesIt(int nodes, String state, long seconds, String expected) throws Exception {
        var own = document(2, nodes);
        var theirs = document(state.equals("newer") ? 3 : 2, nodes);
        var ring = Optional.of(document(1, nodes)).filter(_ -> state.equals("on old port"));
        var search = new PeerSearch();
        var counts = new ArrayList<String>();

        for (int i = 0; i < 3; i++) {
            var asked = new ArrayList<NodeConfig>();
            search.run(own.config().nodes(), own, Moment.START.plus(Duration.ofSeconds(i * seconds)), chosen -> {
                asked.addAll(chosen);
                return chosen.stream().filter(_ -> !state.equals("off")).map(node -> new PeerClient.Held(node.name(),
                        !state.equals("starting"), theirs, theirs.change(0, "", "", ""), new Basis(1, true), ring))
                        .toList();
            });
            assertThat(asked).doesNotHaveDuplicates();
            counts.add(Integer.toString(asked.size()));
        }

        assertThat(String.join(" ", counts)).isEqualTo(expected);
    }

    private static Document document(int version, int nodes) throws Document.UnusableException {
        return Document.of(IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> "<clusternode name='n" + id + "' nodeid='" + id + "'/>")
                .collect(Collectors.joining("", "<cluster name='c' config_version='" + version + "'><clusternodes>",
                        "</clusternodes></cluster>")).getBytes(StandardCharsets.UTF_8), "cluster.conf");
    }
}
