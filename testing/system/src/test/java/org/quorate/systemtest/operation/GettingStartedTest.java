package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.DebianRoot;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Hypervisor;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Reader;
import org.quorate.systemtest.kit.Violations;

/**
 * Runs every command of docs/getting-started.md and administration.md, and an upgrade, on three fresh Debian
 * machines with systemd, ssh and a firewall. {@code virsh} and {@code poweroff} are stand-ins.
 */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
@Tag("part-guide")
class GettingStartedTest {
    private static final Set<String> TYPED_BY_RESTORE_TEST =
            Set.of("Change timeouts", "Change a node's IP address", "Destroy a cluster");

    @TempDir
    private Path folder;
    private Machines machines;
    private Reader reader;

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "getting-started"));
            }
        }
    }

    @Test
    void theGuidesWorkAsWritten() throws Exception {
        machines = Machines.bootDebianWithSystemd(folder, Build.HOME.resolve("testing/system/src/test/site/guides"), 3,
                "nginx.service");
        Hypervisor.start(machines.site());
        reader = new Reader(machines, 3);
        for (Blade machine : machines.all()) {
            machines.await("systemd has booted", () -> machine.run("systemctl", "is-system-running").success());
            machines.sh(machine, "rm -r /etc/cluster /usr/lib/quorate && " + Packages.NO_CACHES);
            machines.deliver(Packages.BUILT, machine);
        }
        Set<String> fresh = DebianRoot.files(machines.machine(3));

        var guide = GettingStarted.of(GettingStarted.Fencing.HYPERVISOR, 3);
        reader.follow(guide.steps("1"));
        // The third machine stays exactly as the packages have left it.
        for (Blade machine : machines.all().subList(0, 2)) {
            machines.install(Packages.jdkArchives(), machine, "/usr/lib/quorate/runtime/lib/server");
        }
        unconfiguredNodeStartsNoDaemon();
        setupRefuses("-a none", "node3: 5405/udp 5505/tcp 21064/tcp 50006/tcp cannot be reached from node1, node2");
        reader.follow(guide.steps("2"));
        setupRefuses("-a fence_absent -o node1:plug=1 -o node2:plug=2 -o node3:plug=3", "fence_absent: not found");
        reader.follow(guide.steps("34567"));
        List<String> switched = machines.switched();
        // node1 has switched itself off, which its hypervisor cannot tell from a suspension.
        assertThat(switched).startsWith("blade 2 off", "blade 2 on", "blade 3 off", "blade 3 on", "blade 1 off",
                "blade 1 on").endsWith("blade 1 on", "blade 1 off");
        assertThat(addressHolders()).containsExactly(machines.machine(3));

        var tasks = Page.of("administration.md");
        var rename = tasks.section("Rename a node");
        reader.follow(tasks.commands().stream().filter(command -> !rename.contains(command)
                && !TYPED_BY_RESTORE_TEST.contains(command.heading())).toList());
        reportHasAllNodesAndNoSecrets();
        pausedNodeIsNotRemoved();
        reader.follow(rename);
        upgradeLeavesTheDaemonsRunning(machines.machine(3));
        purgeHandsOverTheService(machines.machine(3), fresh);
        assertThat(machines.twice()).isEmpty();
        assertThat(machines.switched()).as("routine tasks fence no node").isEqualTo(switched);
    }

    private void unconfiguredNodeStartsNoDaemon() {
        assertThat(machines.sh(machines.machine(3), "systemctl is-enabled quorate.target"
                + " && systemctl start quorate.target && ! pgrep java && systemctl is-system-running"))
                .isEqualTo("enabled\nrunning\n");
    }

    private void setupRefuses(String options, String problem) {
        assertThat(machines.sh(machines.machine(1), "! quorate setup shop node1 node2 node3 2>&1 " + options))
                .contains(problem, "Nothing was changed");
        machines.everywhere("[ -z \"$(ls -A /etc/cluster)\" ] && ! pgrep java");
    }

    /** Its services would run on, and another node would start them too. */
    private void pausedNodeIsNotRemoved() {
        assertThat(machines.sh(machines.machine(1), "quorate pause node3 && ! quorate node remove node3 --force 2>&1"
                + " && quorate resume node3")).contains("node3 is paused");
    }

    private void reportHasAllNodesAndNoSecrets() {
        var first = machines.machine(1);
        // The hypervisor's key needs no password, so cluster.conf has none yet.
        machines.sh(first, "quorate config set fencedevice:$(ccs_tool query //fencedevice/@name) password=secret");
        machines.sh(machines.machine(2), "echo 'the board refused secret' > /var/log/cluster/own.log");
        assertThat(machines.sh(first, "cd /tmp && quorate report -o r.tgz && stat -c %a r.tgz && tar -xvzf r.tgz"))
                .contains("3 of 3 nodes", "\n600\n", "node1/log/fenced.log", "node2/history/cluster.conf-1-")
                .doesNotContain("authkey");
        assertThat(machines.sh(first, "cd /tmp/quorate-report && ! grep -r secret . && cat node2/log/own.log"
                + " node3/config/cluster.conf node3/state/cman_tool_status.txt"))
                .contains("refused (hidden)", "password=\"(hidden)\"", "Node name: node3");
    }

    /** Also makes the start-up caches, beside the running cluster. */
    private void upgradeLeavesTheDaemonsRunning(Blade machine) throws Exception {
        machines.deliver(Packages.nextRelease("deb"), machine);
        machines.sh(machine, "rm /etc/default/cluster && clusvcadm -r web -m node3");
        String daemons = "ps -o pid,lstart $(cat /run/cluster/*.pid)";
        String before = machines.sh(machine, daemons);
        var commands = Page.of("drill.md").section("Node by node");

        reader.run(machine, commands.getFirst());
        assertThat(machines.sh(machine, daemons)).isEqualTo(before);
        assertThat(addressHolders()).containsExactly(machine);

        commands.stream().skip(1).forEach(command -> reader.run(machine, command));
        assertThat(machines.sh(machine, "cat /proc/$(cat /run/cluster/cmand.pid)/maps")).contains("aot/daemons.jsa");
        assertThat(machines.sh(machine, "QUORATE_JAVA_OPTS=-Xlog:class+load clustat -v | grep 'Clustat source'"))
                .contains("shared objects file");
    }

    private void purgeHandsOverTheService(Blade machine, Set<String> fresh) {
        machines.await("the service is back", () -> machine.run("clusvcadm", "-r", "web", "-m", "node3").success());
        machines.sh(machine, "apt-get purge -y 'quorate*' && ! pgrep java");
        machines.await("another node has the address", () -> addressHolders().size() == 1);
        assertThat(addressHolders()).doesNotContain(machine);
        assertThat(DebianRoot.files(machine))
                .filteredOn(file -> !fresh.contains(file) && !file.matches(".*nginx.*|/var/www/.*"))
                .containsExactly("/etc/cluster", "/etc/cluster/authkey", "/etc/cluster/cluster.conf");
    }

    private List<Blade> addressHolders() {
        var holders = machines.all().stream()
                .filter(machine -> machines.sh(machine, "ip -brief address").contains("192.168.100.30/")).toList();
        Violations.assertNone(holders.size() > 1 ? List.of("the address on " + holders) : List.of());
        return holders;
    }
}
