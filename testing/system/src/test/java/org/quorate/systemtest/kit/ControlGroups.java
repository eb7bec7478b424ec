package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.quorate.demo.site.Blade;

/** The control groups of machines that systemd boots: one branch of this host's hierarchy for each machine. */
public final class ControlGroups {
    /** Machines of the same name share a branch, so the JVMs of a build take turns by a lock on this file. */
    private static final Path TURN = Build.HOME.resolve("testing/system/target/control-groups.lock");
    /** Open and locked while it is this JVM's turn, otherwise null. */
    private static FileChannel turn;

    private ControlGroups() {}

    /** Waits until no other test has branches; skips the test where none can be created. */
    public static synchronized void require() throws IOException {
        if (turn == null) {
            turn = FileChannel.open(TURN, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            turn.lock();
        }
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

    /** Removes the branches, which the kernel keeps even when they are empty, and ends this test's turn. */
    public static synchronized void remove() {
        if (turn == null) {
            return;
        }
        try (var _ = turn) {
            turn = null;
            run("find quorate-*[0-9] -depth -type d -exec rmdir {} +");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean run(String command) {
        return Needs.succeeds("unshare --mount --net --pid --fork sh -c"
                + " 'mount -t cgroup2 cgroup /sys/fs/cgroup && cd /sys/fs/cgroup && " + command + "'");
    }
}
