package org.quorate.systemtest.ordinary;

import java.util.concurrent.CompletableFuture;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.SlowDisk;

/** Nodes that stop in order, and system disks that are in trouble just when a voting record has to be stored. */
final class Upkeep {
    private static final String STATE = "/var/lib/cluster";
    /** Longer than a lease and a watchdog's timeout together. */
    private static final int SLOW_STOP_SECONDS = 20;

    private Upkeep() {}

    static String sh(Blade node, String command) {
        return node.run(Cluster.PATIENCE, "sh", "-ec", command).text();
    }

    static void stop(Blade node) {
        sh(node, "/etc/init.d/rgmanager stop; /etc/init.d/cman stop");
    }

    static void start(Blade node) {
        sh(node, "/etc/init.d/cman start; /etc/init.d/rgmanager start");
    }

    /** One standby leaves, and the disks of all other nodes are slow to store that. */
    static void stallDisks(Cluster cluster, Blade owner) {
        Blade leaver = cluster.others(owner).getLast();
        cluster.others(leaver).forEach(node -> sh(node, ": > " + SlowDisk.STALLS));
        var leave = CompletableFuture.runAsync(() -> stop(leaver), Thread::startVirtualThread);
        Trouble.lasts(Trouble.SWITCH_OUTAGE);
        cluster.others(leaver).forEach(node -> sh(node, "rm " + SlowDisk.STALLS));
        leave.join();
        cluster.awaitProblem("node-absent");
        start(leaver);
    }

    /** As on a signal of the UPS. Each node loses its power as soon as it has stopped. */
    static void shutDownAll(Cluster cluster, Blade owner) {
        sh(owner, "echo " + SLOW_STOP_SECONDS + " > /run/job.slow");
        cluster.nodes().stream().map(node -> CompletableFuture.runAsync(() -> {
            stop(node);
            node.powerOff();
        }, Thread::startVirtualThread)).toList().forEach(CompletableFuture::join);
        cluster.nodes().forEach(Blade::powerOn);
    }

    static void reboot(Cluster cluster, Blade node) {
        stop(node);
        node.powerOff();
        cluster.awaitProblem("node-absent");
        node.powerOn();
    }

    /** The owner cannot store that a standby restarts. Its reboot ends the fault, as a check of the disk would. */
    static void makeReadOnly(Cluster cluster, Blade owner) {
        var cmand = NodeFiles.daemon(owner, "cmand").orElseThrow();
        sh(owner, "mount --bind %1$s %1$s; mount -o remount,bind,ro %1$s".formatted(STATE));
        cluster.awaitProblem("state-read-only");
        Blade standby = cluster.others(owner).getLast();
        stop(standby);
        cluster.await("the end of cmand", () -> !cmand.lives());
        start(standby);
    }

    /** The owner has no room to store that a standby restarts. */
    static void fill(Cluster cluster, Blade owner) {
        sh(owner, """
                mkdir /run/state; mount -t tmpfs -o size=1m state /run/state; cp -a %1$s/. /run/state
                ! cat /dev/zero > /run/state/filler 2> /dev/null
                mount --bind /run/state %1$s""".formatted(STATE));
        cluster.awaitProblem("state-full");
        Blade standby = cluster.others(owner).getLast();
        stop(standby);
        start(standby);
        cluster.awaitHealth();
        sh(owner, "rm /run/state/filler");
    }
}
