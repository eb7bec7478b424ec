package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Sites;

/** qdiskd reboots only an installed system, so this needs a whole machine. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class QuorumDiskRebootTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void rebootsAMachineThatLosesItsDisk(@TempDir Path folder) throws Exception {
        var disks = Sites.barePlan(folder, 1, false).disks();
        var etc = Files.createDirectories(disks.resolve("disk/etc/cluster"));
        Files.createFile(etc.resolve("noboot"));
        Files.writeString(etc.resolve("cluster.conf"), """
                <cluster name="alone" config_version="1">
                  <quorumd device="/var/qdisk" io_timeout="1"/>
                  <clusternodes><clusternode name="amcluster1" nodeid="1"/></clusternodes>
                </cluster>
                """);
        try (var site = Sites.installed(folder, disks, 1)) {
            var machine = site.blade("am1");
            machine.powerOn();
            machine.run(LIMIT, "sh", "-ec", """
                    truncate -s 1M /var/qdisk
                    echo y | QUORATE_ROOT=/var mkqdisk -c /var/qdisk -l alone
                    touch /run/before
                    ccsd; cman_tool join -w; qdiskd
                    truncate -s 0 /var/qdisk
                    """).text();

            await().atMost(LIMIT).until(() -> machine.run("test", "!", "-e", "/run/before").success());

            assertThat(machine.run("cat", "/var/log/cluster/qdiskd.log").out()).contains("rebooting: no successful");
        }
    }
}
