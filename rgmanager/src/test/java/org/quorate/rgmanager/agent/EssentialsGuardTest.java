package org.quorate.rgmanager.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.essential.EssentialsLookup;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** On a made-up node 10.0.0.1. Its fstab has /var, and somebody has mounted /var/log. */
class EssentialsGuardTest {
    @TempDir
    private Path root;

    @BeforeEach
    void makeTheMachine() throws IOException {
        write("proc/self/mountinfo", """
                1 0 8:0 / / rw - ext4 /dev/sda rw
                2 1 8:16 / /var rw - ext4 /dev/sdb rw
                3 2 8:32 / /var/log rw - ext4 /dev/sdc rw
                """);
        write("etc/fstab", "/dev/sdb /var ext4 defaults 0 2\n");
        write("run/agents/fs.sh:recorded.started", "");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # resource; a dash means that the agent runs                          | start, status, probe, stop
        ip address='10.0.0.1/24'                                              | 0 0 7 0
        ocf type='IPaddr2' ip='10.0.0.1'                                      | 0 0 7 0
        ip address='10.0.0.2'                                                 | 0 0 7 -
        ip address='10.0.0.3'                                                 | - - - -
        systemd unit='rgmanager'                                              | 0 0 7 0
        fs device='/dev/block/8:0' mountpoint='/srv'                          | 1 0 - 0
        fs device='/dev/shared' mountpoint='/var'                             | 1 0 7 0
        netfs mountpoint='/var'                                               | 1 0 7 0
        fs name='recorded' device='/dev/block/8:16' mountpoint='/var'         | 0 0 7 0
        fs device='/dev/block/8:32' mountpoint='/var/log'                     | 0 0 7 0
        fs name='recorded' device='/dev/block/8:32' mountpoint='/var/log'     | - - - -
        ocf type='Filesystem' device='/dev/block/8:16' directory='/var'       | 0 0 7 0
        ocf type='Filesystem' device='/dev/shared' directory='/var/log'       | 1 0 7 0
        """)
    void answersForWhatANodeLivesOn(String resource, String answers) {
        var cluster = cluster("10.0.0.1", resource);
        try (var guard = guard(cluster)) {
            assertThat(Stream.of("start", "status", "probe", "stop").map(action -> answer(guard, cluster, action))
                    .collect(Collectors.joining(" "))).isEqualTo(answers);
        }
    }

    @Test
    void sparesAResourceUntilItsStopWhenAnUpdateRemovesTheLinkToo() {
        var before = cluster("10.1.0.1", "ip address='10.1.0.1'");
        try (var guard = guard(before)) {
            assertThat(root.resolve("run/agents/essential/2561 1")).content().startsWith("own the address of node");
            answer(guard, before, "start");
            guard.use(cluster("10.2.0.1", "script"));

            assertThat(answer(guard, before, "stop")).isEqualTo("0");
            assertThat(answer(guard, before, "start")).as("the address is free now").isEqualTo("-");
            assertThat(root.resolve("run/agents/essential/2561 1")).doesNotExist();
        }
    }

    private EssentialsGuard guard(Element cluster) {
        return new EssentialsGuard("10.0.0.1", new EssentialsLookup(root, _ -> List.of(), Duration.ZERO,
                Optional.of("10.0.0.1")), root.resolve("run"), cluster);
    }

    private static String answer(EssentialsGuard guard, Element cluster, String action) {
        var resource = EssentialsLookup.definitions(cluster).toList().getLast();
        var environment = new HashMap<>(Map.of("OCF_RESOURCE_TYPE", resource.attribute("type", "")));
        resource.attributes().forEach(one -> environment.put("OCF_RESKEY_" + one.name(), one.value()));
        var code = guard.answer(new RunAgent("service:s/r", "", resource.name(), resource.attribute("name", "r"),
                action, List.of(), 0, environment, Duration.ZERO), _ -> { });
        return code.isPresent() ? Integer.toString(code.getAsInt()) : "-";
    }

    private static Element cluster(String link, String resource) {
        return ClusterFile.parse("""
                <cluster><clusternodes><clusternode name='10.0.0.1'><altname name='%s'/></clusternode>
                  <clusternode name='10.0.0.2'/></clusternodes><rm><service name='s'><%s/></service></rm>
                </cluster>""".formatted(link, resource).getBytes(UTF_8)).root().orElseThrow();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
