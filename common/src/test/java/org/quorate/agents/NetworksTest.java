package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;

class NetworksTest {
    private static final Networks HOST = new Networks(List.of(network("up", "10.0.0.1", 16, true),
            network("down", "10.0.5.1", 24, false), network("six", "fd00::1", 64, false)));

    private static Networks.Network network(String link, String address, int prefix, boolean carrier) {
        return new Networks.Network(link, InetAddress.ofLiteral(address), prefix, carrier);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            address='10.0.9.9'                       |
            address='10.0.5.9'                       | down, the interface for 10.0.5.9, is down or has no carrier
            address='10.0.5.9' monitor_link='no'     |
            address='10.0.5.9' prefer_interface='up' |
            address='10.1.0.9'                       | no interface is in the network of 10.1.0.9
            address='10.1.0.9/8' monitor_link='0'    |
            address='fd00::9'                        | six, the interface for fd00::9, is down or has no carrier
            address='fd01::9'                        | no interface is in the network of fd01::9
            address='www'                            |
            address='10.0.5.9/x'                     |
            """)
    void choosesTheInterfaceAsTheAgentDoes(String attributes, String why) {
        var ip = ClusterFile.parse(("<ip " + attributes + "/>").getBytes(UTF_8)).root().orElseThrow();
        assertThat(HOST.obstacle(ip)).isEqualTo(Optional.ofNullable(why));
    }

    @Test
    void aBondNeedsOneMemberWithACarrier(@TempDir Path bond) throws IOException {
        Files.writeString(Files.createDirectory(bond.resolve("lower_a")).resolve("carrier"), "0\n");
        Files.createDirectory(bond.resolve("lower_b"));
        assertThat(Networks.hasCarrierBelow(bond)).isFalse();
        Files.writeString(bond.resolve("lower_b/carrier"), "1\n");
        assertThat(Networks.hasCarrierBelow(bond)).isTrue();
    }
}
