package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.awaitility.core.ThrowingRunnable;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.SwitchPort;

/** Hosts at two switches, and their cluster.conf. */
final class TwoLinkCluster implements AutoCloseable {
    static final UnaryOperator<String> WITHOUT_ALTNAMES = text -> text.replaceAll("<altname [^>]*>", "");

    private static final Duration LIMIT = Duration.ofSeconds(40);

    final List<Host> hosts = new ArrayList<>();
    private final NamespaceHosts network;
    private final Path folder;
    private final String template;
    private int version = 1;

    /** The settings stand in cluster.conf before the nodes. */
    TwoLinkCluster(Path folder, int count, String settings) throws Exception {
        this.folder = folder;
        network = NamespaceHosts.open(folder, count);
        var nodes = new StringBuilder();
        try {
            for (int id = 1; id <= count; id++) {
                var host = network.host(Character.toString('a' + id - 1));
                SwitchPort.addSecond(host);
                hosts.add(host);
                if (id == 1) {
                    host.withKey();
                } else {
                    Files.copy(hosts.getFirst().key(), host.key());
                }
                nodes.append("<clusternode name=\"10.77.0.%1$d\" nodeid=\"%1$d\"><altname name=\"10.78.0.%1$d\"/>"
                        .formatted(id)).append("</clusternode>\n");
            }
        } catch (Exception | AssertionError failed) {
            network.close();
            throw failed;
        }
        template = "<cluster name=\"links\" config_version=\"%d\">" + settings + "<clusternodes>\n" + nodes
                + "</clusternodes></cluster>\n";
        write(UnaryOperator.identity());
    }

    /** Writes the first cluster.conf on all hosts. */
    void write(UnaryOperator<String> edit) throws Exception {
        for (var host : hosts) {
            host.with(edit.apply(template.formatted(version)));
        }
    }

    /** Starts ccsd, cmand and dlmd on all hosts. */
    void start() throws Exception {
        for (var host : hosts) {
            join(host);
        }
        awaitMembers(hosts.size());
        for (var host : hosts) {
            assertThat(host.run("dlmd").plain().status()).isZero();
        }
    }

    /** Starts ccsd and cmand. */
    static void join(Host host) throws Exception {
        for (var command : List.of("ccsd", "cman_tool join -w -t 50")) {
            var ended = host.run("sh", "-c", command).plain();
            assertThat(ended.status()).as("%s", ended).isZero();
        }
    }

    /** The next version of cluster.conf, as a file. */
    Path next(UnaryOperator<String> edit) throws Exception {
        return Files.writeString(folder.resolve("next.conf"), edit.apply(template.formatted(++version)));
    }

    /** Activates the next version, and sees that all hosts have it. */
    void update(Host from, UnaryOperator<String> edit) throws Exception {
        var file = next(edit);
        var ended = from.run("ccs_tool", "update", file.toString());
        assertThat(ended.status()).as("%s", ended).isZero();
        for (var host : hosts) {
            assertThat(host.conf()).hasSameTextualContentAs(file);
        }
    }

    void awaitMembers(int count) {
        for (var host : hosts.subList(0, count)) {
            eventually(() -> assertThat(host.run("cman_tool", "status").out()).contains("Nodes: " + count + "\n"));
        }
    }

    /** Waits until a host shows these links to the node with an id. */
    static void awaitLinks(Host host, int id, String states) {
        eventually(() -> assertThat(host.run("cman_tool", "nodes", "-n", "10.77.0." + id, "-F", "links").out().strip())
                .isEqualTo(states));
    }

    /** Waits until all links are up, and each dlmd is connected to each other one on both. */
    void awaitAllUp() {
        for (var host : hosts) {
            eventually(() -> assertThat(host.run("cman_tool", "nodes", "-F", "links").out())
                    .isEqualTo("up,up \n".repeat(hosts.size())));
            eventually(() -> assertThat(host.run("ss", "-Htn", "state", "established", "dport", "= :21064").out()
                    .lines()).hasSize(2 * (hosts.size() - 1)));
        }
    }

    /** Each node's id, state, and the epoch in which it joined. */
    List<String> members() throws Exception {
        return hosts.getFirst().run("cman_tool", "nodes").out().lines()
                .map(line -> line.substring(0, "Node  Sts   Inc ".length())).toList();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(250)).untilAsserted(assertion);
    }

    @Override
    public void close() {
        network.close();
    }
}
