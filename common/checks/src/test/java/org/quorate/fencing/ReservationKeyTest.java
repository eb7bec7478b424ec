package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;

class ReservationKeyTest {
    private static final String FILE = """
            <cluster name="c" config_version="1"><clusternodes>
              <clusternode name="a" nodeid="%d"><fence><method name="1"><device name="san"/></method></fence>
                <unfence><device name="san" action="on"/></unfence></clusternode>
              <clusternode name="b" nodeid="%d"><fence><method name="1"><device name="san" %s/></method></fence>
              </clusternode>
            </clusternodes><fencedevices><fencedevice name="san" agent="fence_scsi"/></fencedevices></cluster>
            """;

    private static NodeConfig node(String name, Object... values) {
        var config = ClusterConfig.read(FILE.formatted(values).getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
        return ReservationKey.complete(config).stream().filter(n -> n.name().equals(name)).findFirst().orElseThrow();
    }

    private static String key(NodeConfig node) {
        return node.methods().getFirst().devices().getFirst().setting("key").orElseThrow();
    }

    @Test
    void eachNodeHasAKeyThatOutlivesItsNumber() {
        var first = node("a", 1, 2, "");
        assertThat(key(first)).matches("[0-9a-f]{16}").isEqualTo(key(node("a", 2, 1, "")))
                .isNotEqualTo(key(node("b", 1, 2, "")));
        assertThat(first.unfence().getFirst().setting("key")).contains(key(first));
    }

    @Test
    void aWrittenKeyStays() {
        assertThat(key(node("b", 1, 2, "key=\"b00b\""))).isEqualTo("b00b");
    }
}
