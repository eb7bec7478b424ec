package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Releases;

/** Three nodes of an earlier release are brought to this one, by docs/drill.md. */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
class UpgradeTest {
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

    @Tag("part-packages")
    @Test
    void upgradesTheLastReleaseNodeByNode() throws Exception {
        start(Releases.tree(Releases.LAST));
        Blade owner = machines.owner();
        List<Blade> order = new ArrayList<>(machines.all());
        order.remove(owner);
        order.add(owner);

        for (Blade machine : order) {
            upgrade(machine, "");
            machines.await(machine + " sees three managers", () -> managers(machine) == 3);
            assertThat(machines.owner().equals(owner)).as("it moves only when its node is upgraded: %s", machine)
                    .isEqualTo(!machine.equals(owner));
            if (machine.equals(order.getFirst())) {
                workTogether(machine, owner);
            }
        }

        assertThat(machines.twice()).as("never on two nodes").isEmpty();
        assertThat(machines.switched()).as("nobody was fenced").isEmpty();
    }

    @Tag("part-upgrades")
    @Test
    void upgradesTheFifthReleaseWithAStop() throws Exception {
        start(Releases.tree(Releases.FIFTH));

        assertThat(machines.sh(machines.owner(), "! dpkg --unpack /usr/src/quorate/quorate_*.deb 2>&1"))
                .contains("daemons of 0.5.0 are running");
        for (String script : List.of("rgmanager", "fenced", "cman", "ccsd")) {
            machines.everywhere("/etc/init.d/" + script + " stop");
        }
        for (Blade machine : machines.all()) {
            upgrade(machine, "apt-get");
        }
        machines.everywhere("service cman start && service rgmanager start");
        machines.await("all manage services", () -> managers(machines.owner()) == 3);
        machines.everywhere("grep -q '^member .* amcluster3$' /var/lib/cluster/cmand.votes");
        assertThat(machines.switched()).as("nobody was fenced").isEmpty();
        assertThat(machines.twice()).as("never on two nodes").isEmpty();
    }

    private void start(Path before) throws Exception {
        machines = Machines.bootDebian(folder, 3);
        for (Blade machine : machines.all()) {
            machines.install(before, machine);
            machines.deliver(Packages.BUILT, machine);
            // The tree stands in for its packages, so dpkg would ask about these files.
            machines.sh(machine, "rm -f /etc/init.d/luci /etc/init.d/ricci");
            // Nor would it remove the pages that have moved, as it does those of a package.
            machines.sh(machine, "rm -rf /usr/share/doc/quorate");
            machines.sh(machine, Packages.UNPACK_JAVA + " && echo STARTUP_CACHES=no >> /etc/sysconfig/cluster");
            machines.install(Packages.jdkArchives(), machine, "/usr/lib/jvm/runtime/lib/server");
        }
        machines.configure();
        machines.everywhere("for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
        Blade owner = machines.owner();
        machines.await("all manage services", () -> managers(owner) == 3);
    }

    /** The service moves from an old node to a new one and back, and both accept an update. */
    private void workTogether(Blade upgraded, Blade old) {
        for (Blade target : List.of(upgraded, old)) {
            machines.sh(target, "clusvcadm -r web -m amcluster" + target.number());
            assertThat(machines.owner()).isEqualTo(target);
        }
        machines.sh(upgraded, "sed 's/config_version=\"1\"/config_version=\"2\"/' /etc/cluster/cluster.conf > /tmp/next"
                + " && ccs_tool update /tmp/next");
    }

    /** Runs the page's commands that begin so. */
    private void upgrade(Blade machine, String only) throws IOException {
        String data = "cksum /etc/cluster/* /etc/sysconfig/cluster /var/lib/cluster/history/cluster.conf-1-*";
        String before = machines.sh(machine, data);
        List<Page.Command> commands = Page.of("drill.md").section("With init scripts").stream()
                .filter(command -> command.line().startsWith(only)).toList();
        assertThat(commands).isNotEmpty();
        for (Page.Command command : commands) {
            machines.sh(machine, command.line());
        }
        assertThat(machines.sh(machine, data).lines().filter(line -> !line.endsWith("/boot-guard")))
                .as("ccsd writes that list anew").isEqualTo(before.lines().toList());
        assertThat(machines.sh(machine, "dpkg --verify quorate").lines()).singleElement().asString()
                .endsWith("/etc/sysconfig/cluster");
        // Fails for a file of the tree that no package owns.
        machines.sh(machine, "dpkg --search /usr/lib/quorate/*.jar /usr/share/man/man8/clu* /usr/share/doc/quorate/*");
    }

    private static long managers(Blade asked) {
        return asked.run("clustat", "-x").out().lines().filter(line -> line.contains(" rgmanager=\"1\"")).count();
    }
}
