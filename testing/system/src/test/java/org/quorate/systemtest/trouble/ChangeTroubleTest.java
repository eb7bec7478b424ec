package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Three nodes, and changes of cluster.conf that would harm the cluster that runs. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class ChangeTroubleTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private List<Host> hosts;
    private Host one;
    private Host three;

    @BeforeEach
    void aCluster() throws Exception {
        network = NamespaceHosts.open(folder);
        one = network.a().withKey();
        three = network.c();
        hosts = List.of(one, network.b(), three);
        for (var host : hosts) {
            if (host != one) {
                Files.copy(one.key(), host.key());
            }
            host.with(file(1, "", 3)).run("ccsd").well();
        }
        for (var host : hosts) {
            join(host);
        }
        together();
    }

    private static void join(Host host) throws Exception {
        host.run("cman_tool", "-t", "40", "-w", "join").well();
    }

    private void together() {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("ccs_tool", "status").well().out().lines()
                .filter(line -> line.endsWith(" quorate"))).hasSize(3));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("cman_tool", "nodes").well().out().lines()
                .filter(line -> line.matches(" *[1-3] +M .*"))).hasSize(3));
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    private static String file(int version, String cman, int nodes) {
        var text = new StringBuilder("<?xml version=\"1.0\"?>\n<cluster name=\"trouble\" config_version=\"" + version
                + "\">\n<totem token=\"2000\"/>\n<cman " + cman + "/>\n<fence_daemon clean_start=\"1\"/>\n"
                + "<clusternodes>\n");
        for (int node = 1; node <= nodes; node++) {
            text.append("<clusternode name=\"10.77.0.").append(node).append("\" nodeid=\"").append(node)
                    .append("\"/>\n");
        }
        return text.append("</clusternodes>\n<rm/>\n</cluster>\n").toString();
    }

    private String write(String text) throws IOException {
        return Files.writeString(one.root().resolve("new.conf"), text).toString();
    }

    @Test
    void aNodeThatIsRestartedAloneAfterAChangeOfThePortComesBack() throws Exception {
        var update = one.run("ccs_tool", "update", write(file(2, "port=\"6809\"", 3)));
        assertThat(update.status()).as("%s", update).isZero();
        assertThat(update.err()).contains(
                "These settings take effect only after all nodes have been stopped at the same time: port.");
        three.run("cman_tool", "leave").well();
        await().atMost(LIMIT).until(() -> !three.lives("cmand"));
        join(three);
        together();
        assertThat(three.logs()).contains("the members still use the settings of version 1 (port)");
    }

    @Test
    void updatesDoNotDissolveQuorum() throws Exception {
        three.run("cman_tool", "leave").well();
        await().atMost(LIMIT).until(() -> !three.lives("cmand"));
        one.run("ccs_tool", "update", write(file(2, "", 5))).well();
        assertThat(awaitStatus(one, "Config Version: 2")).contains("Expected votes: 3", "Quorum: 2  \n");

        var outvoted = write(file(3, "", 5).replace("nodeid=\"3\"", "nodeid=\"3\" votes=\"4\""));
        assertThat(one.run("ccs_tool", "update", "--dry-run", outvoted).out())
                .contains("Quorum: 2 votes present, 2 needed; then 2 present, 4 needed; absent: 10.77.0.3",
                        "Refused without --force: ", "no majority of the new votes");
        assertThat(one.run("ccs_tool", "update", outvoted).status()).isEqualTo(1);
        assertThat(one.run("ccs_tool", "update", "--force", outvoted).status()).isZero();
        assertThat(awaitStatus(one, "Config Version: 3")).contains("Quorum: 2  \n");

        join(three);
        assertThat(awaitStatus(one, "Nodes: 3")).contains("Expected votes: 6", "Quorum: 4  \n");
    }

    @Test
    void aNodeWithADamagedRecordHasNoVoteUntilItJoinsQuorateMembers() throws Exception {
        var two = hosts.get(1);
        for (var host : List.of(three, two)) {
            host.run("cman_tool", "leave").well();
            await().atMost(LIMIT).until(() -> !host.lives("cmand"));
        }
        var record = two.root().resolve("var/lib/cluster/cmand.votes");
        Files.writeString(record, Files.readString(record).replace("votes 1 10.77.0.2", "votes 7 10.77.0.2"));

        join(two);

        assertThat(awaitStatus(one, "Nodes: 2")).contains("Activity blocked", "so no vote: 10.77.0.2");
        assertThat(two.logs().lines().filter(line -> line.contains("cmand.votes is damaged"))).singleElement()
                .asString().contains("no vote until it joins quorate members");
        join(three);
        awaitStatus(two, "Total votes: 3");
    }

    @Test
    void restartedNodesWaitForTheNodeWithCommandedVotes() throws Exception {
        var others = hosts.subList(1, 3);
        one.run("cman_tool", "votes", "-v", "5").well();
        for (var host : others) {
            awaitStatus(host, "Quorum: 4");
            host.run("cman_tool", "leave").well();
            await().atMost(LIMIT).until(() -> !host.lives("cmand"));
        }
        one.killWithSupervisor("cmand");
        for (var host : others) {
            join(host);
        }
        assertThat(awaitStatus(three, "Nodes: 2")).contains("Quorum: 4 Activity blocked");

        three.run("cman_tool", "expected", "-e", "2");
        three.run("cman_tool", "-t", "40", "-q", "wait").well();
    }

    @Test
    void aNodeThatFailedUnderALoweredQuorumFormsNoSecondOne() throws Exception {
        var two = hosts.get(1);
        one.run("ccs_tool", "update", write(file(2, "", 3).replace("nodeid=\"1\"", "nodeid=\"1\" votes=\"2\"")
                .replace("nodeid=\"3\"", "nodeid=\"3\" votes=\"2\""))).plain();
        awaitStatus(three, "Total votes: 5");
        three.run("cman_tool", "leave", "remove", "-w").well();
        awaitStatus(two, "Quorum: 2");
        isolate(one);
        two.killWithSupervisor("cmand");
        await().atMost(LIMIT).until(() -> !two.lives("cmand") && !three.lives("cmand"));

        join(two);
        join(three);

        assertThat(awaitStatus(three, "Nodes: 2")).contains("Activity blocked");
        assertThat(awaitStatus(one, "Nodes: 1")).doesNotContain("Activity blocked");
    }

    @Test
    void aCutNeitherBringsBackAnOlderFileNorLetsLeaveRemoveLowerQuorum() throws Exception {
        var two = hosts.get(1);
        isolate(three);
        awaitStatus(one, "Nodes: 2");
        one.run("ccs_tool", "update", write(file(2, "", 3))).well();
        for (var host : List.of(one, two)) {
            host.killWithSupervisor("cmand");
            host.killWithSupervisor("ccsd");
            await().atMost(LIMIT).until(() -> !host.lives("cmand") && !host.lives("ccsd"));
        }
        assertThat(awaitStatus(three, "Nodes: 1")).contains("Config Version: 1");
        three.run("nft", "delete table inet cut").well();
        for (var host : List.of(one, two)) {
            host.run("ccsd").well();
            join(host);
        }
        together();
        for (var host : hosts) {
            awaitStatus(host, "Config Version: 2");
        }

        isolate(three);
        two.run("cman_tool", "leave", "remove").well();
        assertThat(awaitStatus(one, "Nodes: 1")).contains("Quorum: 2 Activity blocked");
    }

    private static void isolate(Host host) throws Exception {
        Needs.programs("nft");
        host.run("nft", "add table inet cut; add chain inet cut in { type filter hook input priority 0; };"
                + " add rule inet cut in iifname eth0 drop;"
                + " add chain inet cut out { type filter hook output priority 0; };"
                + " add rule inet cut out oifname eth0 drop").well();
    }

    private static String awaitStatus(Host host, String text) {
        return await().atMost(LIMIT).until(() -> host.run("cman_tool", "status").out(), out -> out.contains(text));
    }

    @Test
    void aMemberIsNotTakenOutWhileItRuns() throws Exception {
        var refused = one.run("ccs_tool", "delnode", "10.77.0.3");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("10.77.0.3 is a member and is missing in this file");
        assertThat(one.conf()).as("is as it was").hasContent(file(1, "", 3));
    }

    @Test
    void keepsALocalEditInactiveAcrossAPowerFailure() throws Exception {
        Files.writeString(three.conf(), file(9, "", 3).replace("<rm/>", "<rm><service name=\"half\"/></rm>"));
        assertThat(one.run("ccs_tool", "status").well().out()).contains("10.77.0.3");
        for (var host : hosts) {
            host.killWithSupervisor("cmand");
            host.killWithSupervisor("ccsd");
        }
        for (var host : hosts) {
            await().atMost(LIMIT).until(() -> !host.lives("cmand") && !host.lives("ccsd"));
        }
        for (var host : hosts.reversed()) {
            host.run("ccsd").well();
        }
        for (var host : hosts) {
            join(host);
        }
        together();
        assertThat(one.run("ccs_tool", "status").well().out()).contains("Version in force: 1");
        assertThat(three.conf()).content().contains("half");
    }
}
