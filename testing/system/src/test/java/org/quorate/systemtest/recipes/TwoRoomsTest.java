package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Violations;

/** The recipe for two server rooms, through a dark room and a cut between the rooms. The third machine arbitrates. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class TwoRoomsTest {
    private static final String PSQL = "cd /; timeout 10 runuser -u postgres -- psql -XAtqc \"%s\"";
    /** No board answers a node from now until its next boot. Its own board is not asked for a failover. */
    private static final String LOSE_BOARDS = "mount --bind /bin/false /usr/bin/ipmitool";
    private static final String CUT = "nft 'add table ip rooms; add chain ip rooms cut { type filter hook input"
            + " priority 0; }'; nft add rule ip rooms cut ip saddr 192.168.100.2%d drop";

    private final List<String> commits = new ArrayList<>();
    private Machines machines;
    private List<Blade> nodes;

    @Test
    void eitherRoomGoesOnWithoutTheOther(@TempDir Path folder) throws Exception {
        BladeWatchdog.require();
        Needs.programs("/usr/lib/postgresql/15/bin/postgres");
        BladeWatchdog.addTo(folder.resolve("disks/disk"));
        try (var site = RecipeSite.boot(folder, "two-rooms", 3, 2, "nginx.service")) {
            machines = site.machines();
            nodes = machines.all().subList(0, 2);
            site.awaitBoot();
            machines.everywhere("nft flush ruleset && : > /etc/nftables.conf");
            site.follow("two-rooms.md");
            machines.sh(nodes.getFirst(), PSQL.formatted("create table t (word text)"));

            darkenRoomOf(nodes.getFirst(), nodes.getLast());
            cutBetweenTheRooms();

            assertThat(machines.switched()).as("no board was reached").isEmpty();
        }
    }

    private void darkenRoomOf(Blade primary, Blade other) {
        commit(primary, "before-the-dark");
        machines.sh(other, LOSE_BOARDS);
        primary.powerOff();

        assertThat(awaitPrimary()).isEqualTo(other);
        commit(other, "in-the-dark");

        primary.powerOn();
        awaitReplica();
    }

    private void cutBetweenTheRooms() {
        commit(awaitPrimary(), "before-the-cut");
        nodes.forEach(node -> machines.sh(node, LOSE_BOARDS));
        nodes.forEach(node -> machines.sh(node, CUT.formatted(3 - node.number())));

        machines.await("one room has given up the other", () -> nodes.stream().anyMatch(node -> node.isOn()
                && node.run("cman_tool", "status").out().matches("(?s).*Nodes: 1\n.*Total votes: 2\n.*")));
        machines.await("a commit in one room", () -> primaries().stream().anyMatch(node -> tries(node, "in-the-cut")));
        commits.add("in-the-cut");

        nodes.stream().filter(Blade::isOn).forEach(node -> node.run("nft", "delete", "table", "ip", "rooms"));
        awaitReplica();
        commit(awaitPrimary(), "after-the-cut");
    }

    /** Commits a row, once the node has shown that it has all earlier ones. */
    private void commit(Blade node, String word) {
        var rows = machines.sh(node, PSQL.formatted("table t")).lines().toList();
        Violations.assertNone(commits.stream().filter(one -> !rows.contains(one))
                .map(one -> "the acknowledged commit " + one + " is lost").toList());
        machines.await("a commit", () -> tries(node, word));
        commits.add(word);
    }

    private static boolean tries(Blade node, String word) {
        return node.run("sh", "-c", PSQL.formatted("insert into t values ('" + word + "')")).success();
    }

    private Blade awaitPrimary() {
        machines.await("a primary", () -> !primaries().isEmpty());
        return primaries().getFirst();
    }

    private List<Blade> primaries() {
        var all = nodes.stream().filter(node -> node.isOn()
                && node.run("ip", "-o", "address").out().contains("192.168.100.30/")).toList();
        Violations.assertNone(all.size() > 1 ? List.of("both rooms have the primary's address") : List.of());
        return all;
    }

    private void awaitReplica() {
        machines.await("a synchronous replica", () -> primaries().stream().anyMatch(node ->
                node.run("quorate", "status").out().matches("(?s).*replica +node. +synchronous, lag.*")));
    }
}
