package org.quorate.config.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;

class LinkAddressesTest {
    private static List<NodeConfig> nodes(String altOfA, String altOfB) {
        return ClusterConfig.read("""
                <cluster name="c" config_version="1"><clusternodes>
                  <clusternode name="a" nodeid="1"><altname name="%s"/></clusternode>
                  <clusternode name="b" nodeid="2"><altname name="%s"/></clusternode>
                </clusternodes></cluster>
                """.formatted(altOfA, altOfB).replace("<altname name=\"\"/>", "").getBytes(UTF_8))
                .config().orElseThrow().nodes();
    }

    private static LocalHost host(Map<String, String> names) {
        return new LocalHost("a", List.of(new LocalHost.Address("eth1", InetAddress.ofLiteral("10.2.0.1"))),
                name -> Stream.of(names.getOrDefault(name, "").split(" ")).filter(one -> !one.isEmpty())
                        .map(InetAddress::ofLiteral).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # a2 resolves to   | address  | problem
        10.2.0.1           | 10.2.0.1 | ''
        10.3.0.1 10.2.0.1  | 10.2.0.1 | ''
        127.0.1.1 10.2.0.9 | 10.2.0.9 | ''
        ''                 | ''       | altname a2 of a does not resolve; add it to /etc/hosts of every node
        127.0.1.1          | ''       | altname a2 of a resolves to 127.0.1.1
        10.1.0.1           | ''       | altname a2 of a resolves to 10.1.0.1
        """)
    void choosesOneAddressOrSaysWhyNot(String resolved, String address, String problem) {
        var links = LinkAddresses.NONE.resolve(nodes("a2", "b2"), host(Map.of("a", "10.1.0.1", "a2", resolved)));

        assertThat(links.second("a").map(InetAddress::getHostAddress).orElse("")).isEqualTo(address);
        assertThat(links.node("a").orElseThrow().problem().replaceAll("; correct.*", "")).isEqualTo(problem);
        assertThat(links.nodeAt(InetAddress.ofLiteral("10.1.0.1"))).contains("a");
    }

    @Test
    void hasNoLinkUnlessAllNodesHaveAnAltname() {
        var host = host(Map.of("a2", "10.2.0.1"));

        assertThat(LinkAddresses.NONE.resolve(nodes("a2", ""), host).isEmpty()).isTrue();
        assertThat(LinkAddresses.NONE.resolve(nodes("a2", "b2"), host).isEmpty()).isFalse();
    }

    @Test
    void keepsAddressesWithoutANameServerUnlessTheNameChanges() {
        var known = LinkAddresses.NONE.resolve(nodes("a2", "b2"),
                host(Map.of("a", "10.1.0.1", "a2", "10.2.0.1", "b2", "10.2.0.2")));

        var later = known.resolve(nodes("a2", "b3"), host(Map.of()));

        assertThat(later.node("a")).isEqualTo(known.node("a"));
        assertThat(later.second("b")).isEmpty();
    }
}
