package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Blade;

/** Faults of nodes that are overloaded, but healthy. */
final class Overload {
    private static final Duration PAUSE = Duration.ofSeconds(60);
    /** Moves all daemons into a new control group, of either version, which allows no more tasks. */
    private static final String LIMIT = """
            mkdir -p /run/groups
            own=$(sed -n 's/^[0-9]*:pids://p' /proc/self/cgroup)
            if [ -n "$own" ]; then mount -t cgroup -o pids none /run/groups; else mount -t cgroup2 none /run/groups; fi
            ln -s "$(mktemp -d "/run/groups$own/quorate-full-XXXXXX")" /run/full
            echo "${own:-$(sed -n 's/^0:://p' /proc/self/cgroup)}" > /run/own-group
            for daemon in /run/cluster/*.pid; do cat $daemon > /run/full/cgroup.procs; done
            echo 1 > /run/full/pids.max
            """;
    private static final String LIFT = """
            echo max > /run/full/pids.max
            until rmdir "$(readlink /run/full)" 2> /dev/null; do
                for pid in $(cat /run/full/cgroup.procs); do
                    echo $pid > "/run/groups$(cat /run/own-group)/cgroup.procs" || :
                done
            done
            rm /run/full && umount /run/groups
            """;

    private Overload() {}

    /** The daemons stand still on the owner and on one other node. Those that were restarted ignore the signal. */
    static void pause(Cluster cluster, Blade owner, List<String> daemons) {
        var nodes = List.of(owner, cluster.others(owner).getFirst());
        nodes.forEach(node -> daemons.forEach(daemon -> node.signal(daemon, "STOP")));
        long began = System.nanoTime();
        cluster.awaitProblem("daemon-hangs");
        if (daemons.contains("dlmd")) {
            assertThat(owner.run(PAUSE, "quorate", "service", "move", "shop").err())
                    .contains("nothing was changed", "does not answer");
        }
        Trouble.lasts(PAUSE.minusNanos(System.nanoTime() - began));
        nodes.forEach(node -> daemons.forEach(daemon -> node.signal(daemon, "CONT")));
    }

    /** The shortage lasts until a check has run into it. */
    static void exhaustProcesses(Cluster cluster, Blade owner) {
        owner.run("sh", "-ec", LIMIT).text();
        try {
            cluster.await("a check that cannot begin",
                    () -> NodeFiles.text(owner, "var/log/cluster/rgmanager.log").contains("status cannot run yet"));
            cluster.awaitProblem("check-hangs");
        } finally {
            owner.run("sh", "-ec", LIFT).text();
        }
    }
}
