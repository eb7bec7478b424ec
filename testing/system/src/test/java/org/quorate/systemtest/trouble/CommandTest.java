package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Ended;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Commands for a cluster that runs, given on two of its three nodes; the third is off. */
@Tag("installed")
class CommandTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String DELAY = "/cluster/fence_daemon/@post_fail_delay";
    private static final String VOTES = "/cluster/clusternodes/clusternode[@name=\"10.77.0.3\"]/@votes";

    /** Reaches the power switch of nodes 1 and 2 alone. */
    private static final String AGENT = """
            #!/bin/sh
            case "$*$(cat)" in
                *metadata*) cat <<EOF
            <resource-agent name="fence_test"><parameters>
            <parameter name="action"><content type="string" default="reboot"/></parameter>
            <parameter name="port"><content type="string"/></parameter>
            </parameters><actions>
            <action name="on"/><action name="off"/><action name="status"/>
            </actions></resource-agent>
            EOF
                ;;
                *port=3*) echo "no answer" >&2; exit 1;;
            esac
            """;
    private static final String CONF = """
            <cluster name="trouble" config_version="1">
              <totem token="1000"/>
              <!-- nobody is fenced at the start -->
              <fence_daemon clean_start="1"/>
              <clusternodes>
                <clusternode name="10.77.0.1" nodeid="1">
                  <fence><method name="1"><device name="power" port="1"/></method></fence>
                </clusternode>
                <clusternode name="10.77.0.2" nodeid="2">
                  <fence><method name="1"><device name="power" port="2"/></method></fence>
                </clusternode>
                <clusternode name="10.77.0.3" nodeid="3">
                  <fence><method name="1"><device name="power" port="3"/></method></fence>
                </clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice name="power" agent="AGENT"/>
              </fencedevices>
              <rm/>
            </cluster>
            """;

    @TempDir
    private static Path folder;
    private static NamespaceHosts network;
    private static Host one;
    private static Host two;

    @BeforeAll
    static void aCluster() throws Exception {
        network = NamespaceHosts.open(folder);
        one = network.a().withKey();
        two = network.b();
        Files.copy(one.key(), two.key());
        var agent = Files.writeString(folder.resolve("fence_test"), AGENT);
        assertThat(agent.toFile().setExecutable(true)).isTrue();
        var joins = new ArrayList<NamespaceHosts.Running>();
        for (var host : List.of(one, two)) {
            host.with(CONF.replace("AGENT", agent.toString())).run("ccsd").well();
            joins.add(host.begin("cman_tool", "-t", "30", "-w", "-q", "join"));
        }
        for (var join : joins) {
            join.end().well();
        }
        for (var host : List.of(one, two)) {
            host.run("dlmd").well();
            host.run("fenced").well();
            assertThat(host.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
            host.run("rgmanager").well();
        }
    }

    @AfterAll
    static void close() throws IOException {
        if (network != null) {
            network.close();
            one.logsArePlain();
            two.logsArePlain();
        }
    }

    @Test
    void setActivatesAnAttributeOnAllMembers() throws Exception {
        var before = Files.readString(one.conf());
        one.run("ccs_tool", "set", DELAY, "3").well();
        var after = Files.readString(one.conf());
        assertThat(after).isEqualTo(before.replaceFirst("config_version=\"[0-9]+\"",
                "config_version=\"" + (version(before) + 1) + "\"")
                .replace("clean_start=\"1\"", "clean_start=\"1\" post_fail_delay=\"3\""));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(two.conf()).content().isEqualTo(after));
        assertThat(two.run("cman_tool", "status").well().out()).contains("Config Version: " + version(after));
        two.run("ccs_tool", "unset", DELAY).well();
        assertThat(one.run("ccs_tool", "query", DELAY).status()).isEqualTo(255);
    }

    @Test
    void aRollbackRestoresAVersionOfTheHistory() throws Exception {
        one.run("ccs_tool", "set", DELAY, "4").well();
        var earlier = version(Files.readString(one.conf()));
        one.run("ccs_tool", "set", DELAY, "5").well();

        one.run("ccs_tool", "rollback", String.valueOf(earlier)).well();

        await().atMost(LIMIT).untilAsserted(() -> assertThat(two.conf()).content()
                .contains("config_version=\"" + (earlier + 2) + "\"", "post_fail_delay=\"4\""));
        assertThat(one.run("ccs_tool", "history", "-d").well().out()).contains("post_fail_delay=\"5\"");
        one.run("ccs_tool", "unset", DELAY).well();
    }

    @Test
    void refusesAnEditThatLosesQuorum() throws Exception {
        var before = Files.readString(one.conf());
        var refused = one.run("ccs_tool", "set", VOTES, "5").plain();
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("no majority of the new votes", "--force");
        assertThat(one.conf()).content().isEqualTo(before);
    }

    @Test
    void maintenanceIsSwitchedForAllNodes() throws Exception {
        assertThat(one.run("ccs_tool", "maintenance", "--dry-run", "10.77.0.2", "on").plain().out())
                .contains("clusternode 10.77.0.2: maintenance (absent) -> \"1\"", "Nothing was changed.");
        one.run("ccs_tool", "maintenance", "10.77.0.2", "on").well();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(two.run("ccs_tool", "lsnode").well().out())
                .endsWith("\nIn maintenance: 10.77.0.2\n"));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(two.run("clustat").out().lines()
                .filter(line -> line.contains("10.77.0.2"))).first().asString().contains("maintenance"));
        two.run("ccs_tool", "maintenance", "10.77.0.2", "off").well();
        assertThat(two.run("ccs_tool", "lsnode").well().out()).doesNotContain("maintenance");
    }

    @Test
    void groupsAndLockspacesAreThoseThatTheDaemonsHave() throws Exception {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("group_tool", "ls").well().out()).isEqualTo("""
                type             level name       id       state       \s
                fence            0     default    00010001 none        \s
                [1 2]
                dlm              1     rgmanager  00020001 none        \s
                [1 2]
                """.replace("       \n", "      \n")));
        assertThat(two.run("cman_tool", "services").well().out()).isEqualTo(one.run("group_tool").well().out());
        assertThat(two.run("dlm_tool", "ls").well().out()).startsWith("dlm lockspaces\nname          rgmanager\n"
                + "id            0x5231f3eb\nflags         0x00000000 \n").contains("\nmembers       1 2 \n");
        two.run("dlm_tool", "lockdump", "rgmanager").well();
        assertThat(two.run("dlm_tool", "dump").well().out()).contains("epoch");
        assertThat(two.run("group_tool", "dump", "fence").well().out()).isNotEmpty();
    }

    @Test
    void theNodeThatFencesFindsTheSwitchThatDoesNotAnswer() throws Exception {
        var ended = List.of(one.run("fence_check"), two.run("fence_check"));
        assertThat(ended).extracting(Ended::status).containsExactlyInAnyOrder(5, 3);
        assertThat(ended.stream().map(Ended::out)).anySatisfy(out -> assertThat(out).contains(
                "Testing 10.77.0.1 method 1: success\n", "Testing 10.77.0.2 method 1: success\n",
                "Testing 10.77.0.3 method 1: FAILED: ", "no answer"));
    }

    private static int version(String file) {
        return Integer.parseInt(file.replaceFirst("(?s).*config_version=\"([0-9]+)\".*", "$1"));
    }
}
