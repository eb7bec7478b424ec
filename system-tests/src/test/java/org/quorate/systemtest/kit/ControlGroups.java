package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import org.quorate.demo.site.Blade;

/** The control groups of machines that systemd boots: one branch of this host's hierarchy for each machine. */
final class ControlGroups {
    private ControlGroups() {}

    /** Skips the test where no branch can be created. */
    static void require() {
        assumeTrue(run("mkdir quorate-try && rmdir quorate-try"),
                "needs root, with the right to create namespaces and control groups (version 2)");
    }

    /** The first process of a unit, by this host's pid; empty unless the unit is active. */
    static Optional<String> process(Blade machine, String unit) {
        return machine.root().flatMap(root -> {
            try {
                return Files.readAllLines(root.resolve("sys/fs/cgroup/system.slice/" + unit + "/cgroup.procs"))
                        .stream().findFirst();
            } catch (IOException | UncheckedIOException inactive) {
                return Optional.empty();
            }
        });
    }

    /** The kernel keeps empty groups until they are removed. */
    static void remove() {
        run("find quorate-*[0-9] -depth -type d -exec rmdir {} +");
    }

    private static boolean run(String command) {
        return Needs.succeeds("unshare --mount --net --pid --fork sh -c"
                + " 'mount -t cgroup2 cgroup /sys/fs/cgroup && cd /sys/fs/cgroup && " + command + "'");
    }
}
