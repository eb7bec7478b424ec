package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;

/** Three nodes of an earlier release are brought to this one, one after the other, by docs/upgrade.md. */
@Tag("installed")
@Tag("nightly")
class UpgradeTest {
    private static final String RELEASE_0_1 = "0f321f5";
    private static final String RELEASE_0_2 = "3aa7ea56";
    private static final int TOO_SHORT = 3;

    @TempDir
    private Path folder;
    private Machines machines;

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "upgrade"));
            }
        }
    }

    @Test
    void upgradesTheFirstReleaseNodeByNode() throws Exception {
        start(former());

        assertThat(machines.sh(machines.owner(), "! dpkg --unpack /usr/src/quorate/quorate_*.deb 2>&1"))
                .contains("daemons of 0.1.0 are running");
        upgradeAll();
    }

    @Test
    void upgradesTheSecondReleaseNodeByNode() throws Exception {
        start(release(RELEASE_0_2));
        // Its tree stands in for its packages, so dpkg would ask about these files.
        machines.everywhere("rm /etc/init.d/luci /etc/init.d/ricci");

        upgradeAll();
    }

    private void start(Path before) throws Exception {
        machines = Machines.bootDebian(folder, 3);
        for (Blade machine : machines.all()) {
            machines.install(before, machine);
            machines.deliver(Packages.BUILT, machine);
            machines.sh(machine, Packages.UNPACK_JAVA + " && echo STARTUP_CACHES=no >> /etc/sysconfig/cluster");
        }
        machines.configure();
        machines.everywhere("for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
        Blade owner = machines.owner();
        machines.await("all manage services", () -> managers(owner) == 3);
    }

    /** The service moves only when its node is upgraded, and nobody is fenced. */
    private void upgradeAll() throws Exception {
        Blade owner = machines.owner();
        List<Blade> order = new ArrayList<>(machines.all());
        order.remove(owner);
        order.add(owner);
        for (Blade machine : order) {
            Blade at = machines.owner();
            upgrade(machine);
            for (Blade any : machines.all()) {
                machines.await(any + " sees three managers", () -> managers(any) == 3);
            }
            assertThat(machines.owner().equals(at)).as("it moves only when its node is upgraded: %s", machine)
                    .isEqualTo(!machine.equals(at));
            if (machine.equals(order.getFirst())) {
                // From an old node to a new one, and back.
                for (Blade target : List.of(machine, owner)) {
                    machines.sh(target, "clusvcadm -r web -m amcluster" + target.number());
                    assertThat(machines.owner()).isEqualTo(target);
                }
            }
            // Old and new nodes accept an update, even with an empty line before <?xml, which old ones cannot parse.
            machines.sh(machine, "cd /etc/cluster && version=$(sed -n 's/.*config_version=\"\\([0-9]*\\)\".*/\\1/p'"
                    + " cluster.conf) && sed s/config_version=.$version./config_version=\\\"$((version + 1))\\\"/"
                    + " cluster.conf | sed '1{/^<?xml/!s/^/\\n<?xml version=\"1.0\"?>/}' > /tmp/next"
                    + " && ccs_tool update /tmp/next");
        }
        assertThat(machines.twice()).as("never on two nodes").isEmpty();
        assertThat(machines.switched()).as("nobody was fenced").isEmpty();
    }

    private void upgrade(Blade machine) throws IOException {
        String data = "cksum /etc/cluster/* /etc/sysconfig/cluster /var/lib/cluster/history/cluster.conf-1-*";
        String before = machines.sh(machine, data);
        List<Page.Command> commands = Page.of("upgrade.md").section("From 0.1.0");
        assertThat(commands).isNotEmpty();
        for (Page.Command command : commands) {
            machines.sh(machine, command.line());
        }
        assertThat(machines.sh(machine, data)).isEqualTo(before);
        assertThat(machines.sh(machine, "dpkg --verify quorate").lines()).singleElement().asString()
                .endsWith("/etc/sysconfig/cluster");
        // Fails for a file of the tree that no package owns.
        machines.sh(machine, "dpkg --search /usr/lib/quorate/*.jar /usr/share/man/man8/clu* /usr/share/doc/quorate/*");
    }

    private static long managers(Blade asked) {
        return asked.run("clustat", "-x").out().lines().filter(line -> line.contains(" rgmanager=\"1\"")).count();
    }

    /** The tree of release 0.1.0. */
    static Path former() throws Exception {
        return release(RELEASE_0_1);
    }

    /** The tree of a release; {@code -Dquorate.former.COMMIT} names one that is built already. */
    private static Path release(String commit) throws Exception {
        String given = System.getProperty("quorate.former." + commit);
        if (given != null) {
            return Path.of(given);
        }
        Needs.tree();
        Path target = Build.HOME.resolve("system-tests/target");
        Path folder = target.resolve("former-" + commit);
        int status = new ProcessBuilder("sh", Build.HOME + "/system-tests/src/test/site/former.sh",
                Build.HOME.toString(), commit, folder.toString()).redirectErrorStream(true)
                .redirectOutput(target.resolve("former.log").toFile()).start().waitFor();
        assumeTrue(status != TOO_SHORT, "needs git's history back to " + commit + ": git fetch --unshallow");
        assertThat(status).as("see %s/former.log", target).isZero();
        return folder.resolve("dist/target/root");
    }
}
