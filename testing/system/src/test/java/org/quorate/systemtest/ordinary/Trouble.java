package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.ordinary.Fault.Reboots;

/** A row of the table. */
enum Trouble {
    LINKS,
    MULTICAST,
    INTERFACE,
    STORAGE,
    KILLED,
    HUNG,
    PAUSED,
    SHORTAGE,
    ADDRESS,
    CHECK,
    SCRIPT,
    POWER,
    LINK,
    VOTE,
    CUT,
    SILENT,
    SLOW,
    SHUTDOWN,
    ROLLING,
    /** It comes last, because it leaves a node with another state folder. */
    VAR;

    /** A switch's reboot: more than twice the token timeout. */
    static final Duration SWITCH_OUTAGE = Duration.ofSeconds(25);
    private static final Duration INTERFACE_OUTAGE = Duration.ofSeconds(1);
    private static final Duration STORAGE_OUTAGE = Duration.ofSeconds(15);
    /** More than the 4 s after which the quorum disk takes a silent node for dead. */
    private static final Duration LAST_PATH_DELAY = Duration.ofSeconds(6);
    private static final Duration BETWEEN_BOOTS = Duration.ofSeconds(20);
    /** The daemons that peers expect to hear from while nothing else happens. */
    private static final Set<String> WATCHED_DAEMONS = Set.of("cmand", "dlmd", "rgmanager", "qdiskd");

    /** The faults of a cell, if its column has what they strike. The cluster recovers from each before the next. */
    List<Fault> faults(Layout layout) {
        return switch (this) {
            case LINKS -> List.of(new Fault("All links are down for 25 s", afterPartition(layout),
                    (cluster, _) -> switchOutage(cluster, Links.UNPLUGGED)).failingStarts());
            case MULTICAST -> List.of(new Fault("Multicast stops for 25 s", afterPartition(layout),
                    (cluster, _) -> switchOutage(cluster, Links.NO_MULTICAST)));
            case INTERFACE -> List.of(new Fault("The interface is made anew", Reboots.NONE, Trouble::restartNetwork)
                    .unreported().failingStarts());
            case STORAGE -> List.of(new Fault("Storage hangs and returns unevenly", Reboots.NONE,
                    Trouble::storageOutage));
            case KILLED -> layout.daemons().stream().map(Trouble::killed).toList();
            // With an arbiter, a node whose qdiskd is silent is not evicted.
            case HUNG -> layout.daemons().stream().filter(WATCHED_DAEMONS::contains)
                    .filter(daemon -> layout == Layout.DISK || !daemon.equals("qdiskd")).map(Trouble::hung).toList();
            case PAUSED -> List.of(paused("dlmd"), paused("rgmanager", "fenced", "ccsd"));
            case SHORTAGE -> List.of(new Fault("No process can be started", Reboots.NONE, Overload::exhaustProcesses));
            case ADDRESS -> List.of(new Fault("The service's address is removed", Reboots.NONE, Trouble::removeAddress)
                    .unreported());
            case CHECK -> List.of(new Fault("A check hangs", Reboots.NONE, Trouble::hangServer));
            // The owner is not healthy: it runs a server that it cannot stop.
            case SCRIPT -> List.of(new Fault("The service's script is removed", Reboots.OWNER, Trouble::removeScript));
            case POWER -> List.of(new Fault("All nodes lose power", Reboots.ALL,
                    cluster -> cluster.await("the fence devices have been checked", cluster::fenceDevicesAreChecked),
                    (cluster, owner) -> powerCut(cluster, owner, layout.hasWatchdogs())));
            case LINK -> layout != Layout.ARBITER ? List.of() : List.of(linkOutage("bond1"), linkOutage("bond0"));
            case VOTE -> layout != Layout.ARBITER ? List.of()
                    : List.of(new Fault("The arbiter is down for 25 s", Reboots.NONE, Trouble::arbiterOutage));
            case CUT -> layout == Layout.TWO ? List.of() : List.of(new Fault("One link of three is broken for 25 s",
                    layout == Layout.ARBITER ? Reboots.NONE : Reboots.PEER, Trouble::moveToLastNode,
                    Trouble::cutOneLink));
            case SILENT -> layout != Layout.ARBITER ? List.of() : List.of(
                    new Fault("The last node's arbiter is silent for 25 s", Reboots.PEER, Trouble::silenceArbiter));
            case SLOW -> List.of(new Fault("System disks stall for 25 s", Reboots.NONE, Upkeep::stallDisks));
            case SHUTDOWN -> List.of(new Fault("All nodes shut down, and start again", Reboots.ALL,
                    Upkeep::shutDownAll));
            case ROLLING -> IntStream.range(0, layout.nodes()).mapToObj(index -> new Fault("The nodes reboot in turn",
                    Reboots.EITHER, (cluster, _) -> Upkeep.reboot(cluster, cluster.nodes().get(index)))).toList();
            case VAR -> List.of(new Fault("`/var` is read-only", Reboots.OWNER, Upkeep::makeReadOnly),
                    new Fault("`/var` is full", Reboots.NONE, Upkeep::fill));
        };
    }

    /**
     * The one exception to "no healthy node is fenced". Of two nodes, one alone is quorate, by two_node or by the disk.
     * It cannot tell a silent peer from a hung one that still runs the service, so it must fence it. The two are alike,
     * so either may lose, but never both. Of three separated nodes none is quorate, and none may be fenced. Nor
     * may a watchdog reset a node that has stopped its service.
     */
    private static Reboots afterPartition(Layout layout) {
        return layout == Layout.TWO || layout == Layout.DISK ? Reboots.EITHER : Reboots.NONE;
    }

    private static void switchOutage(Cluster cluster, Links passing) {
        cluster.nodes().forEach(node -> node.links(passing));
        lasts(SWITCH_OUTAGE);
        cluster.awaitProblem("minority", "node-lost", "node-absent", "link-down");
        cluster.nodes().forEach(node -> node.links(Links.BOTH));
    }

    private static Fault linkOutage(String network) {
        return new Fault("One of two links is down for 25 s", Reboots.NONE, (cluster, owner) -> {
            owner.links(Links.NONE, network);
            lasts(SWITCH_OUTAGE);
            cluster.awaitProblem("link-down");
            owner.links(Links.BOTH, network);
        });
    }

    private static void arbiterOutage(Cluster cluster, Blade owner) {
        cluster.signalArbiter("KILL");
        lasts(SWITCH_OUTAGE);
        cluster.awaitProblem("disk-without-votes");
        cluster.startArbiter();
    }

    private static void silenceArbiter(Cluster cluster, Blade owner) {
        Blade peer = cluster.others(owner).getFirst();
        peer.powerOff();
        cluster.await("the peer is settled", () -> owner.run("cman_tool", "status").out().contains("Node votes: 2"));
        cluster.signalArbiter("STOP");
        lasts(SWITCH_OUTAGE);
        cluster.awaitProblem("disk-without-votes");
        cluster.signalArbiter("CONT");
        peer.powerOn();
    }

    /** The first node wins all ties, and must not win only for that. */
    private static void moveToLastNode(Cluster cluster) {
        Blade last = cluster.nodes().getLast();
        if (cluster.owner().orElseThrow() != last) {
            last.run("clusvcadm", "-r", "shop", "-m", "node" + last.number()).text();
        }
        cluster.await("the service on " + last, () -> cluster.owner().equals(Optional.of(last)));
    }

    /** The first two nodes lose each other. Both still reach the third node, the disk or the arbiter. */
    private static void cutOneLink(Cluster cluster, Blade owner) {
        List<Blade> ends = cluster.nodes().subList(0, 2);
        ends.forEach(node -> node.run("nft", """
                table ip cut { chain in { type filter hook input priority 0;
                    ip saddr { 192.168.110.2%1$d, 192.168.100.2%1$d } drop; }; }""".formatted(3 - node.number()))
                .text());
        lasts(SWITCH_OUTAGE);
        ends.stream().filter(Blade::isOn).forEach(node -> node.run("nft", "flush", "ruleset"));
    }

    /** On all nodes at once, as a configuration tool does it. The service's address goes with the interface. */
    private static void restartNetwork(Cluster cluster, Blade owner) {
        cluster.nodes().forEach(node -> node.run("/etc/init.d/network", "stop").text());
        lasts(INTERFACE_OUTAGE);
        cluster.nodes().forEach(node -> node.run("/etc/init.d/network", "start").text());
    }

    /** The outage goes on until a check has run into it, so that a cluster without a quorum disk feels it too. */
    private static void storageOutage(Cluster cluster, Blade owner) {
        cluster.nodes().forEach(node -> node.signal("san", "STOP"));
        lasts(STORAGE_OUTAGE);
        cluster.await("a check waits for the storage", () -> NodeFiles.exists(owner, "run/job.asked"));
        cluster.awaitProblem("check-hangs");
        cluster.others(owner).forEach(node -> node.signal("san", "CONT"));
        lasts(LAST_PATH_DELAY);
        owner.signal("san", "CONT");
    }

    /** A node without cmand or dlmd has lost its locks and is not healthy. The other daemons are restarted. */
    private static Fault killed(String daemon) {
        return List.of("cmand", "dlmd").contains(daemon)
                ? signalled("cmand or dlmd is killed", Reboots.OWNER, daemon, "KILL")
                : signalled("Another daemon is killed", Reboots.NONE, daemon, "KILL");
    }

    private static Fault hung(String daemon) {
        return signalled(daemon + " hangs", daemon.equals("rgmanager") ? Reboots.NONE : Reboots.OWNER, daemon, "STOP");
    }

    private static Fault paused(String... daemons) {
        return new Fault("Daemons pause for 60 s", Reboots.NONE,
                (cluster, owner) -> Overload.pause(cluster, owner, List.of(daemons)));
    }

    private static void removeAddress(Cluster cluster, Blade owner) {
        var server = NodeFiles.server(owner).orElseThrow();
        owner.run("ip", "address", "flush", "to", Layout.ADDRESS).text();
        cluster.await("the address", () -> NodeFiles.hasServiceAddress(owner));
        assertThat(server.lives()).as("the server has run on").isTrue();
    }

    private static Fault signalled(String title, Reboots reboots, String daemon, String signal) {
        return new Fault(title, reboots, (cluster, owner) -> {
            var process = NodeFiles.daemon(owner, daemon).orElseThrow();
            owner.signal(daemon, signal);
            cluster.await("the end of " + daemon, () -> !process.lives());
        });
    }

    private static void hangServer(Cluster cluster, Blade owner) {
        var server = NodeFiles.server(owner).orElseThrow();
        owner.signal("job", "STOP");
        cluster.awaitProblem("check-hangs");
        cluster.await("the end of the hung server", () -> !server.lives());
    }

    /** The script is put back only after the service has moved, for the cells that follow. */
    private static void removeScript(Cluster cluster, Blade owner) {
        owner.run("mv", "/etc/init.d/job", "/etc/job.removed").text();
        cluster.await("the service on another node", () -> cluster.owner().filter(node -> node != owner).isPresent());
        cluster.awaitHealth();
        cluster.awaitProblem("node-lacks");
        owner.run("mv", "/etc/job.removed", "/etc/init.d/job").text();
    }

    /** The nodes return one by one. The old owner is the last, and only without fence devices do the others wait. */
    private static void powerCut(Cluster cluster, Blade owner, boolean waits) {
        cluster.nodes().forEach(Blade::powerOff);
        cluster.await("the service is down", () -> cluster.owner().isEmpty());
        List<Blade> early = cluster.others(owner);
        early.getFirst().powerOn();
        for (Blade node : early.subList(1, early.size())) {
            lasts(BETWEEN_BOOTS);
            node.powerOn();
        }
        if (waits) {
            cluster.await("the wait for all nodes", () -> early.getLast().run("cman_tool", "status").out()
                    .contains("wait_for_all"));
        } else {
            cluster.await("the service, without its old owner", () -> cluster.owner().isPresent());
            cluster.awaitProblem("node-absent");
        }
        owner.powerOn();
    }

    /** The length of a fault is part of the input; there is no event to await. */
    static void lasts(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
