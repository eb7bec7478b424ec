package org.quorate.systemtest.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.AtomicFile;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Releases;

/** A primary counts in a stored value on three hosts. No later primary may read less than was confirmed. */
@Tag("installed")
@Tag("nightly")
class StoredValuesClusterTest {
    private static final String AGENT = """
            #!/bin/sh
            role=%1$s/%2$s.role
            count() {
                next=$(($(crm_attribute -t crm_config -n count -q -d 0) + 1))
                ! crm_attribute -t crm_config -n count -v $next || echo $next >> %1$s/confirmed
            }
            case $1 in
                meta-data) echo '<resource-agent name="Counter"><parameters/><actions>
                    <action name="start" timeout="20"/><action name="stop" timeout="20"/>
                    <action name="promote" timeout="20"/><action name="demote" timeout="20"/>
                    <action name="monitor" timeout="20" interval="1"/></actions></resource-agent>' ;;
                start) echo 0 > "$role" && crm_master -l reboot -v $((9 - $(crm_node -i))) ;;
                stop) rm -f "$role" ;;
                promote) echo 8 > "$role" && count ;;
                demote) echo 0 > "$role" ;;
                monitor) code=$(cat "$role" 2> /dev/null || echo 7); [ $code != 8 ] || count; exit $code ;;
            esac
            """;
    private static final String SERVICE = """
            <service name="db" instances="all"><ocf name="counter" provider="test" type="Counter"/><primary/></service>
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;

    @BeforeEach
    void open() throws Exception {
        Needs.root();
        network = NamespaceHosts.open(folder);
        cluster = new DiskCluster(folder, List.of(network.a(), network.b(), network.c()));
        String token = "<totem token='3000'/>";
        cluster.install(token);
        Files.createFile(folder.resolve("confirmed"));
        for (var host : cluster.hosts()) {
            // The agent must not land in the tree, which the hosts share and an upgrade replaces.
            Files.delete(host.root().resolve("usr/lib"));
            var agents = Files.createDirectories(host.root().resolve("usr/lib/ocf/resource.d/test"));
            // The hosts share HA_RSCTMP, so each keeps its role in a file with its name.
            AtomicFile.write(agents.resolve("Counter"), AGENT.formatted(folder, host.name()).getBytes(UTF_8), 0755);
            use(host, Build.TREE);
            Files.createSymbolicLink(host.root().resolve("usr/libexec"), Build.TREE.resolve("usr/libexec"));
            host.with(cluster.configuration(1, token).replace("</rm>", SERVICE + "</rm>"));
        }
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
            cluster.end("stored-" + test.getDisplayName());
            assertThat(confirmed()).as("confirmed counts").isSorted().doesNotHaveDuplicates();
        }
    }

    @Tag("part-votes")
    @Test
    void staleMajorityWaitsForTheNodeThatWentOnAlone() throws Exception {
        cluster.boot(cluster.hosts());
        awaitCounts();
        DiskCluster.service(network.c(), "rgmanager", "stop").well();
        cluster.crash(network.b(), network.a());
        cluster.until("the fencing", () -> cluster.fenced().contains("b"));
        awaitCounts();
        cluster.crash(network.a(), network.c());
        int last = confirmed().size();

        cluster.boot(List.of(network.b()));
        DiskCluster.service(network.c(), "rgmanager", "start").well();

        cluster.until("both instances wait", () -> confirmed().size() > last
                || network.c().run("clustat").out().split("score").length == 3);
        assertThat(network.c().run("clustat", "--why", "db").out()).contains("10.77.0.1 may have newer data");
        assertThat(confirmed()).hasSize(last);
        cluster.boot(List.of(network.a()));
        awaitCounts();
    }

    @Tag("part-votes")
    @Test
    void upgradesNodeByNodeAndThenStartsWithTwoOfThree() throws Exception {
        for (var host : cluster.hosts()) {
            use(host, Releases.tree(Releases.LAST));
        }
        cluster.boot(cluster.hosts());
        for (var host : cluster.hosts()) {
            awaitCounts();
            DiskCluster.shutDown(host);
            awaitCounts();
            use(host, Build.TREE);
            cluster.boot(List.of(host));
        }
        awaitCounts();
        assertThat(cluster.fenced()).isEmpty();
        assertThat(network.a().root().resolve("var/lib/cluster/cmand.votes")).content().startsWith("format 2");

        for (var host : cluster.hosts()) {
            cluster.hang(host, cluster.others(host).getFirst());
        }
        for (var host : cluster.hosts()) {
            cluster.crash(host, cluster.others(host).getFirst());
        }
        cluster.boot(cluster.others(network.a()));

        awaitCounts();
    }

    private static void use(Host host, Path tree) throws IOException {
        for (var part : List.of("etc/init.d", "usr/lib/quorate", "usr/sbin", "usr/share")) {
            Files.deleteIfExists(host.root().resolve(part));
            Files.createSymbolicLink(host.root().resolve(part), tree.resolve(part));
        }
    }

    private void awaitCounts() throws IOException {
        int wanted = confirmed().size() + 2;
        cluster.until("the primary counts", () -> confirmed().size() >= wanted);
    }

    private List<Long> confirmed() throws IOException {
        return Files.readAllLines(folder.resolve("confirmed")).stream().map(Long::valueOf).toList();
    }
}
