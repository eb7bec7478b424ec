package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LocalHost;
import org.quorate.config.xml.ClusterFile;
import org.quorate.essential.EssentialsLookup;
import org.quorate.system.Paths;

class BootListTest {
    @TempDir
    private Path root;

    /** The service may run only on node a, and node c has left. */
    private BootList list(String node, String resources) {
        String text = """
                <cluster name='c' config_version='1'>
                  <clusternodes><clusternode name='a' nodeid='1'/><clusternode name='b' nodeid='2'/></clusternodes>
                  <rm><failoverdomains><failoverdomain name='d' restricted='1'><failoverdomainnode name='a'/>
                    </failoverdomain></failoverdomains>
                    <resources><systemd name='shared' unit='shared.timer'/><systemd name='unused' unit='x'/></resources>
                    <service name='s' domain='d'>%s</service></rm></cluster>""".formatted(resources);
        return BootList.of(ClusterConfig.despiteErrors(ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow()),
                node, new EssentialsLookup(root, LocalHost::resolve, Duration.ZERO, Optional.of(node)));
    }

    @ParameterizedTest(name = "{1} on {0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        a | <systemd unit='web'/><systemd ref='shared'/> | unit shared.timer, unit web.service
        b | <script file='/etc/init.d/db.sh'/>           | unit db.service
        c | <systemd unit='web'/>                        | ~~
        a | <script file='/opt/db'/><systemd unit='*'/>  | ~~
        a | <systemd unit='db@'/><systemd unit='db@1'/>  | unit db@1.service
        a | <systemd unit='dbus'/><fs mountpoint='/var' device='/dev/x'/> | ~~
        a | <fs mountpoint='/a b/' device='/dev/sdb'/>   | device /dev/sdb, mount /a b
        b | <fs mountpoint='/a' device='/dev/sdb'/>      | ~~
        b | <fs mountpoint='/a' device='UUID=ab'/>       | device /dev/disk/by-uuid/AB, device /dev/disk/by-uuid/ab
        a | <fs device='/dev/v-g/lv'/>                   | device /dev/mapper/v--g-lv, device /dev/v-g/lv
        a | <netfs mountpoint='/a&#10;unit ssh.service'/> | ~~
        a | <netfs mountpoint='/a'/><netfs mountpoint='/b' no_unmount='1'/><clusterfs mountpoint='/c'/> | mount /a
        a | <vm name='guest one'/><vm name='../x'/>      | vm guest one
        b | <vm name='guest'/>                           | ~~
        a | <ocf type='Filesystem' directory='/a' device='LABEL=X'/> | device /dev/disk/by-label/X, mount /a
        """)
    void listsWhatTheServicesHaveOnANode(String node, String resources, String lines) {
        assertThat(String.join(", ", list(node, resources).lines())).isEqualTo(lines);
    }

    @Test
    void theFileGoesWithTheLastResource() throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.configFolder());
        list("a", "<systemd unit='web'/>").store(paths);
        assertThat(BootList.file(paths)).hasContent("format 1\nunit web.service\n");
        new BootList(List.of()).store(paths);
        assertThat(paths.configFolder()).isEmptyDirectory();
    }
}
