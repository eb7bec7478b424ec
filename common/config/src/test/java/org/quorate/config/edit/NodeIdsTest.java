package org.quorate.config.edit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;

class NodeIdsTest {
    private final ClusterEdit edit = ClusterEdit.of("""
            <cluster name="c" config_version="1"><clusternodes>
              <clusternode name="a"/><clusternode name="b"/><clusternode name="c"/>
            </clusternodes></cluster>""".getBytes(UTF_8)).orElseThrow();

    @Test
    void aPositionIsATakenId() {
        assertThat(NodeIds.isTaken(edit, 3)).isTrue();
        assertThat(NodeIds.isTaken(edit, 4)).isFalse();
    }

    @Test
    void nodesKeepTheirIdsWhenAnEarlierOneIsRemoved() {
        var first = edit.root().child("clusternodes").orElseThrow().children().getFirst();

        NodeIds.makePermanent(edit, first);
        edit.remove(first);

        assertThat(ClusterConfig.read(edit.bytes()).config().orElseThrow().nodes())
                .extracting(NodeConfig::id).containsExactly(2, 3);
    }
}
