package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;

/** Unattended patches with reboots under systemd, of three nodes and then of two, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-patches")
class PostgresPatchTest {
    private static final Pattern OUTAGE = Pattern.compile("(?m)^db +([0-9.]+) s +1 ");

    @Test
    void finishesByItselfAndReportsTheOutageThatTheClientSaw(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "/usr/sbin/sshd");
        try (var nodes = Nodes.underSystemd(folder, "postgres-patch")) {
            PostgresRecipe.setUp(nodes);
            try (var commits = new Commits(nodes)) {
                Nodes.ALL.forEach(node -> nodes.sh(node, BladeSsh.START));
                patch(nodes, commits, Nodes.ALL);

                Nodes.ALL.forEach(node -> nodes.sh(node, BladeSsh.START));
                nodes.sh(1, "quorate node remove node3 --force");
                patch(nodes, commits, List.of(1, 2));
            }
            assertThat(nodes.site().switchedSince(Long.MIN_VALUE)).as("nobody was fenced").isEmpty();
        }
    }

    /** No sshd runs after a reboot, and the login that has given the order ends with its whole control group. */
    private static void patch(Nodes nodes, Commits commits, List<Integer> members) {
        members.forEach(node -> nodes.sh(node, "rm -f /var/patched"));
        var boots = members.stream().map(node -> bootOf(nodes, node)).toList();
        nodes.awaitCheck(1, "OK:");
        var report = new AtomicReference<>("");

        var pause = commits.pauseDuring(() -> {
            nodes.sh(1, """
                    systemd-run --unit login sh -c 'quorate node patch --reboot --hold 3 --force -- \\
                        "echo ran >> /var/patched" > /run/patch 2>&1'
                    until grep -qs '^Step 1' /run/patch; do systemctl -q is-active login || ! cat /run/patch >&2 || exit
                        sleep 0.1
                    done
                    systemctl stop login""");
            for (int node : members.reversed()) {
                nodes.await("node" + node + " reboots", () -> !List.of("", boots.get(node - 1))
                        .contains(bootOf(nodes, node)));
            }
            nodes.await("node2 is a member", () -> nodes.run(2, "clustat -x").out().contains("service:db"));
            report.set(nodes.blade(2).run(Duration.ofMinutes(5), "sh", "-c", "quorate drill --continue 2>&1").out());
        });

        System.out.println(report.get() + "the client's longest pause was " + pause.toMillis() + " ms");
        assertThat(report.get()).contains("All steps have passed");
        assertThat(OUTAGE.matcher(report.get()).results().map(found -> Double.parseDouble(found.group(1))))
                .singleElement()
                .satisfies(seconds -> assertThat(seconds).isCloseTo(pause.toMillis() / 1e3, within(1.0)));
        members.forEach(node -> assertThat(nodes.sh(node, "cat /var/patched")).isEqualTo("ran"));
        commits.assertNoneLost();
    }

    /** Empty while the node is down. */
    private static String bootOf(Nodes nodes, int node) {
        try {
            return nodes.run(node, "cut -d' ' -f22 /proc/1/stat").out().strip();
        } catch (IllegalStateException off) {
            return "";
        }
    }
}
