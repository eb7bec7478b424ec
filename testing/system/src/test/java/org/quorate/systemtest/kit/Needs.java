package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;

/** Preconditions of tests. Each one skips the test, with the reason, on a machine that does not meet it. */
public final class Needs {
    static final boolean ROOT = System.getProperty("user.name").equals("root");

    private Needs() {}

    /** The installed tree has been built. */
    public static void tree() {
        assumeTrue(Files.exists(Build.TREE.resolve("usr/lib/quorate/launch")), "needs the tree: run mvn package");
    }

    /** The test runs as root. */
    public static void root() {
        assumeTrue(ROOT, "needs root");
    }

    /** These programs are installed; each is a name in PATH or a full path. */
    public static void programs(String... programs) {
        for (String program : programs) {
            assumeTrue(succeeds("command -v " + program), "needs " + program);
        }
    }

    /** The fence_bladecenter of the package fence-agents can run, so a site does not fall back to ours. */
    public static void packagedFenceAgent() {
        assumeTrue(succeeds("grep -q python /usr/sbin/fence_bladecenter"), "needs the package fence-agents");
        programs("/usr/bin/telnet");
    }

    /** Namespaces can be created, inside a user namespace or without one. */
    public static void namespaces(boolean userNamespace) {
        programs("unshare", "nsenter", "ip");
        assumeTrue(succeeds("unshare " + (userNamespace ? "--user --map-root-user " : "") + "--net --mount true"),
                userNamespace ? "needs user namespaces" : "needs root, with the right to create namespaces");
    }

    static boolean succeeds(String line) {
        return Output.of(Duration.ofSeconds(30), List.of("sh", "-c", line)).success();
    }
}
