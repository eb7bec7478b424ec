package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Two nodes start with what release 0.3.0 may leave: a cluster.conf that is refused today, and logs open to all. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class EarlierFilesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int GROUP = 4711;
    private static final String SERVICES = """
              <rm>
                <failoverdomains>
                  <failoverdomain name="a" restricted="1"><failoverdomainnode name="10.77.0.1"/></failoverdomain>
                  <failoverdomain name="b" restricted="1"><failoverdomainnode name="10.77.0.2"/></failoverdomain>
                </failoverdomains>
                <service name="disk" instances="all">
                  <clusterfs name="data" device="%s" mountpoint="%s" fstype="ext4"/>
                </service>
                <service name="left" domain="a"><lvm name="left" vg_name="shop"/></service>
                <service name="right" domain="b"><lvm name="right" vg_name="shop"/></service>
              </rm>""";
    /** It notes beside itself that it runs; agents start with an empty environment. */
    private static final String LVM = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="lvm"><parameters><parameter name="name" primary="1"/>
                <parameter name="vg_name" required="1"/></parameters><actions><action name="start" timeout="0"/>
                <action name="stop" timeout="0"/></actions></resource-agent>' ;;
            start) echo secret; : > "$0.runs" ;;
            stop) /bin/rm -f "$0.runs" ;;
            esac
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private List<Host> hosts;
    private String device;

    @BeforeEach
    void twoNodes() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"),
                "only root may attach a loop device, and act as another user");
        network = NamespaceHosts.open(folder);
        hosts = List.of(network.a().withKey(), network.b());
        Files.copy(hosts.getFirst().key(), hosts.getLast().key());
        device = sh("chmod 755 .. .; truncate -s 4M image; mkfs.ext4 -q image; losetup --find --show image").strip();
        for (var host : hosts) {
            host.with(Host.good("earlier", 1).replace("  <rm/>", SERVICES.formatted(device, folder.resolve("data"))));
            Files.createDirectories(agents(host));
            for (var name : List.of("service.sh", "clusterfs.sh", "ocf-shellfuncs", "nfs-shellfuncs",
                    "path-shellfuncs", "mount-shellfuncs", "disk-shellfuncs", "identity-shellfuncs",
                    "process-shellfuncs")) {
                Files.copy(Build.TREE.resolve("usr/share/cluster").resolve(name), agents(host).resolve(name));
            }
            assertThat(Files.writeString(agents(host).resolve("lvm.sh"), LVM).toFile().setExecutable(true)).isTrue();
        }
        sh("umask 022; mkdir -p var/log/cluster; cd var/log/cluster; echo secret | tee rgmanager.log fenced.log.1.gz"
                + " qdiskd-crash.log; chgrp -R " + GROUP + " .");
    }

    @AfterEach
    void close() throws Exception {
        if (device != null) {
            sh("losetup --detach " + device);
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    void nothingRunsTwiceAndOnlyTheGroupReadsTheLogs() throws Exception {
        start();
        var one = hosts.getFirst();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.logs() + hosts.getLast().logs())
                .contains("another member still holds lvm shop"));
        for (var host : hosts) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(host.logs())
                    .contains("fstype=\"ext4\" is not a cluster file system", "[mount-type]", "[exclusive-shared]"));
            assertThat(host.run("cat", "/proc/mounts").out()).doesNotContain(device + " ");
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThat(hosts)
                .filteredOn(host -> Files.exists(agents(host).resolve("lvm.sh.runs"))).hasSize(1));

        assertThat(sh("find var/log/cluster ../b/var/log/cluster -perm /o=rwx")).isEmpty();
        String list = "LC_ALL=C setpriv --reuid=65534 --regid=65534 %s find var/log/cluster -type f"
                + " -readable 2>&1 || :";
        assertThat(sh(list.formatted("--clear-groups"))).contains("Permission denied").doesNotContain(".log");
        assertThat(sh(list.formatted("--groups=" + GROUP))).isEqualTo(sh("find var/log/cluster -type f"))
                .contains("cmand.log", "agent-clusterfs-data.log", "fenced.log.1.gz");
    }

    private void start() throws Exception {
        for (var host : hosts) {
            host.run("ccsd").well();
        }
        var joins = List.of(hosts.getFirst().begin("cman_tool", "-t", "30", "-w", "-q", "join"),
                hosts.getLast().begin("cman_tool", "-t", "30", "-w", "-q", "join"));
        for (var join : joins) {
            join.end().well();
        }
        for (var daemon : List.of("fenced", "dlmd", "rgmanager")) {
            for (var host : hosts) {
                host.run(daemon).well();
            }
        }
    }

    /** Runs commands in the first node's root folder. */
    private String sh(String commands) throws IOException, InterruptedException {
        return hosts.getFirst().run("sh", "-ec", "cd \"$QUORATE_ROOT\"; " + commands).well().out();
    }

    private static Path agents(Host host) {
        return host.root().resolve("usr/share/cluster");
    }
}
