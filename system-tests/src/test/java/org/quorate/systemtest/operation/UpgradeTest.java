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

/** Three nodes of an earlier release are brought to this one, by docs/upgrade.md. */
@Tag("installed")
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

    @Test
    void upgradesTheFirstReleaseWithAStop() throws Exception {
        start(Releases.tree(Releases.FIRST));

        assertThat(machines.sh(machines.owner(), "! dpkg --unpack /usr/src/quorate/quorate_*.deb 2>&1"))
                .contains("daemons of 0.1.0 are running");
        for (String script : List.of("rgmanager", "fenced", "cman", "ccsd")) {
            machines.everywhere("/etc/init.d/" + script + " stop");
        }
        for (Blade machine : machines.all()) {
            upgrade(machine, "apt-get");
        }
        machines.everywhere("service cman start && service rgmanager start");
        machines.await("all manage services", () -> managers(machines.owner()) == 3);
        assertThat(machines.twice()).as("never on two nodes").isEmpty();
    }

    @Test
    void upgradesTheSecondReleaseNodeByNode() throws Exception {
        start(Releases.tree(Releases.SECOND));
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
            upgrade(machine, "");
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

    /** Runs the page's commands that begin so. */
    private void upgrade(Blade machine, String only) throws IOException {
        String data = "cksum /etc/cluster/* /etc/sysconfig/cluster /var/lib/cluster/history/cluster.conf-1-*";
        String before = machines.sh(machine, data);
        List<Page.Command> commands = Page.of("upgrade.md").section("With init scripts").stream()
                .filter(command -> command.line().startsWith(only)).toList();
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
}
