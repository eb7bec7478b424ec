package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/**
 * Debian's unchanged agents start, switch over and fail over. Each has a file in the site's {@code /etc/databases}
 * with these shell functions:
 *
 * <ul>
 * <li>{@code prepare}: what an administrator does on each node, beginning with node1.
 * <li>{@code resource}: prints the start tag of the resource.
 * <li>{@code add N}, {@code numbers}: stores a number on the primary; prints those of the local server.
 * <li>{@code after_demotion}, if an old primary needs an administrator.
 * </ul>
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
class ForeignAgentsTest {
    private static final String AGENTS = "/usr/lib/ocf/resource.d/heartbeat/";
    /** The package depends on Pacemaker, so it is only unpacked, with {@code dpkg -x}. */
    private static final String PAF = System.getProperty("quorate.paf", "/opt/resource-agents-paf");

    @TempDir
    Path folder;

    private Nodes nodes;
    private String agent;

    @Test
    void redis() throws IOException {
        Needs.programs(AGENTS + "redis", "redis-server");
        run("redis", "true");
    }

    @Test
    void mysql() throws IOException {
        Needs.programs(AGENTS + "mysql", "mariadbd");
        run("mysql", "true");
    }

    @Test
    void pgsql() throws IOException {
        Needs.programs(AGENTS + "pgsql", "/usr/lib/postgresql/15/bin/postgres");
        run("pgsql", "true");
    }

    @Test
    void pgsqlms() throws IOException {
        assumeTrue(Files.exists(Path.of(PAF + AGENTS + "pgsqlms")), "needs resource-agents-paf unpacked in " + PAF);
        Needs.programs("/usr/lib/postgresql/15/bin/postgres");
        run("pgsqlms", "cp -a " + PAF + "/usr/lib/ocf /usr/lib");
    }

    private void run(String name, String installation) throws IOException {
        agent = name;
        try (var booted = new Nodes(folder, name)) {
            nodes = booted;
            nodes.awaitBoot();
            Nodes.ALL.forEach(node -> nodes.sh(node, installation + "; " + function("prepare")));
            nodes.addService("""
                    <service name="db" instances="all">
                      %s<action name="monitor" depth="*" interval="3"/></ocf>
                      <primary><ip address="%s"/></primary>
                    </service>""".formatted(nodes.sh(1, function("resource")), Nodes.ADDRESS));
            int first = nodes.awaitReplicas("");
            add(first, 1, Nodes.ALL);

            int second = awaitCandidate();
            nodes.sh(first, "clusvcadm -r db -m node" + second);
            nodes.sh(first, function("if command -v after_demotion; then after_demotion; fi"));
            assertThat(nodes.awaitReplicas("")).isEqualTo(second);
            add(second, 2, Nodes.ALL);

            awaitCandidate();
            nodes.blade(second).powerOff();
            var survivors = Nodes.ALL.stream().filter(node -> node != second).toList();
            nodes.await("a new primary", () -> survivors.stream()
                    .anyMatch(node -> nodes.sh(node, "ip -o address").contains(Nodes.ADDRESS + "/")));
            add(survivors.getFirst(), 3, survivors);
        }
    }

    private int awaitCandidate() {
        nodes.await("a replica with a score", () -> !candidates().isEmpty());
        return candidates().getFirst();
    }

    private List<Integer> candidates() {
        String now = nodes.clustat();
        return Nodes.ALL.stream().filter(node -> Nodes.shows(now, node, "replica .*score [0-9]")).toList();
    }

    /** Adds the next number, and waits until these nodes have it and all before it. */
    private void add(int from, int number, List<Integer> copies) {
        nodes.sh(from, function("add " + number));
        String all = String.join("\n", List.of("1", "2", "3").subList(0, number));
        for (int node : copies) {
            nodes.await("number " + number + " on node" + node,
                    () -> nodes.run(node, function("numbers")).out().strip().equals(all));
        }
    }

    private String function(String call) {
        return ". /etc/databases/" + agent + "; " + call;
    }
}
