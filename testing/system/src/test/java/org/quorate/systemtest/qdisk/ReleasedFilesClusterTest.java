package org.quorate.systemtest.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.AtomicFile;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;
import org.quorate.testing.StoredFiles;

/** Two nodes of this release start from the files and the quorum disk that each release has left after a full stop. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upgrades")
class ReleasedFilesClusterTest {
    /** Its primary reports the stored value that the agent of the release had set. */
    private static final String AGENT = """
            #!/bin/sh
            role=%1$s/role
            case $1 in
                meta-data) echo '<resource-agent name="Counter"><parameters/><actions>
                    <action name="start" timeout="20"/><action name="stop" timeout="20"/>
                    <action name="promote" timeout="20"/><action name="demote" timeout="20"/>
                    <action name="monitor" timeout="20" interval="10"/></actions></resource-agent>' ;;
                start) echo 0 > "$role" && crm_master -l reboot -v $((9 - $(crm_node -i))) ;;
                stop) rm -f "$role" ;;
                promote) echo 8 > "$role" && crm_attribute -t crm_config -n count -q -d none > %1$s/../count ;;
                demote) echo 0 > "$role" ;;
                monitor) exit $(cat "$role" 2> /dev/null || echo 7) ;;
            esac
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
            cluster.unlink();
            cluster.keepLogs("released-" + test.getDisplayName());
        }
    }

    /**
     * A command had given the first node two votes. While that node is alone, it counts by its stored voting record,
     * which the releases have from 0.3.0 on. Orders are stored from 0.4.0 on.
     */
    @ParameterizedTest(name = "{0}", quoteTextArguments = false)
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
        # release | version 2    | next epoch | votes  | count | batch
        0.1.0     | 68d5ed48f706 | 20         | 1 of 1 | -     | started
        0.2.0     | 6183be21d49c | 32         | 1 of 3 | -     | started
        0.3.0     | cc444c239856 | 33         | 2 of 4 | 41    | started
        0.4.0     | 148a2f021158 | 33         | 2 of 4 | 41    | disabled
        0.5.0     | 148a2f021158 | 33         | 2 of 4 | 41    | disabled
        0.6.0     | 148a2f021158 | 44         | 2 of 4 | 41    | disabled
        """)
    void keepsHistoryVotesValuesAndOrders(String release, String digest, int epoch, String votes, String count,
            String batch) throws Exception {
        Needs.root();
        network = NamespaceHosts.open(folder, 2);
        cluster = new DiskCluster(folder, List.of(network.a(), network.b()));
        for (var host : cluster.hosts()) {
            restore(release, host);
        }
        var first = network.a();
        if (Files.readString(first.conf()).contains("<quorumd")) {
            StoredFiles.copy(release, "quorum", folder);
        }
        try (var disk = LoopDevice.create(first, folder.resolve("disk"), 512)) {
            for (var host : cluster.hosts()) {
                disk.attachTo(host);
            }

            boot();

            cluster.until("the services", () -> first.run("clustat").out()
                    .matches("(?s).*service:batch [^\n]* " + batch + ".*service:web [^\n]* started.*"));
            assertThat(first.run("ccs_tool", "history").well().out().lines().skip(1)).hasSize(2).last().asString()
                    .contains(digest, "update");
            assertThat(first.run("ccs_tool", "diff", "1", "2").out()).containsPattern("\n\\+ +<service name=\"batch\"");
            assertThat(firstEpoch().orElseThrow()).contains("epoch " + epoch + ": not quorate with " + votes);
            if (count != null) {
                var read = folder.resolve("count");
                cluster.until("a promotion", () -> Files.exists(read) && Files.size(read) > 0);
                assertThat(read).hasContent(count);
            }
            assertThat(first.logs()).doesNotContain("is damaged", "was copied", "unknown format", "ignoring");
            for (var host : cluster.hosts()) {
                host.logsArePlain();
            }
        }
    }

    private static void restore(String release, Host host) throws IOException {
        var root = StoredFiles.copy(release, host.name(), host.root());
        var votes = root.resolve("var/lib/cluster/cmand.votes");
        if (Files.exists(votes)) {
            StoredFiles.adoptVotes(votes);
        }
        var agents = Files.createDirectories(root.resolve("usr/lib/ocf/resource.d/test"));
        AtomicFile.write(agents.resolve("Counter"), AGENT.formatted(root).getBytes(UTF_8), 0755);
        for (var part : List.of("etc/init.d", "usr/lib/quorate", "usr/libexec", "usr/sbin", "usr/share")) {
            Files.createSymbolicLink(root.resolve(part), Build.TREE.resolve(part));
        }
    }

    /** The first node installs an epoch before it meets the second. Its script may wait for quorum meanwhile. */
    private void boot() throws Exception {
        var alone = network.a().begin(network.a().root().resolve("etc/init.d/cman").toString(), "start");
        cluster.until("the first epoch", () -> firstEpoch().isPresent());
        DiskCluster.service(network.b(), "cman", "start").well();
        alone.end().well();
        for (var host : cluster.hosts()) {
            DiskCluster.service(host, "rgmanager", "start").well();
        }
    }

    private Optional<String> firstEpoch() throws IOException {
        return network.a().logs().lines().filter(line -> line.contains(" cmand INFO  epoch ")).findFirst();
    }
}
