package org.quorate.systemtest.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.DebianRoot;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.OutageMeter;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Reader;
import org.quorate.systemtest.kit.Releases;

/** Runs the example of docs/ansible.md against the machines of Getting started. No run may log a secret. */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
class RoleTest {
    /** It has what XML, YAML and the shell give a meaning to. */
    private static final String PASSWORD = ControlMachine.PASSWORD_MARK + "&<'\"$HOME #ä";
    private static final String BUILT = Version.NUMBER + "-1";
    private static final String NEXT = Version.NUMBER + "-999";
    private static final String ADDRESS = "192.168.100.30";

    @TempDir
    private Path folder;
    private Path logs;
    private Machines machines;
    private ControlMachine ansible;

    @BeforeEach
    void boot(TestInfo test) throws Exception {
        Needs.programs("/usr/bin/ansible-playbook", "ssh", "gpg", "apt-ftparchive");
        logs = Path.of("target", "ansible", test.getTestMethod().orElseThrow().getName());
        machines = Machines.bootDebianWithSystemd(folder, Build.HOME.resolve("testing/system/src/test/site/guides"), 3);
        for (Blade machine : machines.all()) {
            machines.await("systemd has booted", () -> machine.run("systemctl", "is-system-running").success());
            // The machines reach no mirror, and their boards take any password that has the mark.
            machines.sh(machine, "rm -r /etc/cluster /usr/lib/quorate /etc/apt/sources.list && " + Packages.NO_CACHES
                    + " && sed -i \"s/-P secret '/-P '*" + ControlMachine.PASSWORD_MARK + "/\" /usr/bin/ipmitool");
        }
        new Reader(machines, 3).follow(Page.of("getting-started.md").section("1. Install").stream()
                .filter(command -> command.line().contains("/etc/hosts")).toList());
        ansible = new ControlMachine(machines, folder.resolve("control"), logs);
        usePassword(PASSWORD);
    }

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(logs);
                assertThat(ending.twice()).isEmpty();
                assertThat(ending.switched()).as("the role fences no node").isEmpty();
            }
        }
    }

    @Tag("part-role")
    @Test
    void createsChangesAndUpgradesACluster() throws Exception {
        for (Blade machine : machines.all()) {
            machines.sh(machine, "mkdir -p /usr/lib/quorate/runtime/lib/server");
            machines.install(Packages.jdkArchives(), machine, "/usr/lib/quorate/runtime/lib/server");
        }
        checkModeLeavesBareMachinesAlone();
        refusedSetupLeavesNoConfiguration();

        ansible.set("quorate_open_firewall", "true");
        ansible.play().succeeded();
        assertThat(machines.running()).hasSize(1);
        assertThat(query("/cluster/fencedevices/fencedevice/@password")).isEqualTo(PASSWORD);
        assertThat(ansible.play().succeeded().changed()).isEmpty();

        changedTemplateIsPredictedAndApplied();
        upgradeStopsWhileTheClusterIsNotWell();
    }

    private void checkModeLeavesBareMachinesAlone() throws IOException {
        var before = onEach(DebianRoot::files);
        assertThat(ansible.play("--check").succeeded().said("install quorate, ", "start the cluster software")
                .changed()).containsExactly("node1", "node2", "node3");
        ansible.play("--limit", "node2").failed().said("can be started only on all nodes together");
        assertThat(onEach(DebianRoot::files)).isEqualTo(before);
    }

    private void refusedSetupLeavesNoConfiguration() throws IOException {
        ansible.play().failed().said("cannot be reached from", "Nothing was changed");
        assertThat(versions()).containsOnly(BUILT);
        machines.everywhere("[ -z \"$(ls -A /etc/cluster)\" ]");
    }

    private void changedTemplateIsPredictedAndApplied() throws IOException {
        var daemons = daemons();
        ansible.write("templates/cluster.conf.j2", ansible.read("roles/quorate/templates/default.conf.j2")
                .replace("<clusternodes>", "<totem token=\"12000\"/><clusternodes>"));
        ansible.set("quorate_config_template", "cluster.conf.j2");
        usePassword(PASSWORD + "2");
        // A play's own check mode is the harder case, because Ansible has no variable for it.
        ansible.write("check.yml", ansible.read("cluster.yml") + "  check_mode: true\n");
        assertThat(ansible.playFile("check.yml").succeeded().said("totem: added", "password ... -> ...").changed())
                .containsExactly("node1");
        assertThat(query("/cluster/@config_version")).isEqualTo("1");

        assertThat(ansible.play().succeeded().changed()).containsExactly("node1");
        assertThat(query("/cluster/totem/@token")).isEqualTo("12000");
        assertThat(ansible.play("--check").succeeded().changed()).isEmpty();
        assertThat(daemons()).isEqualTo(daemons);
    }

    private void upgradeStopsWhileTheClusterIsNotWell() throws IOException {
        Blade owner = machines.owner();
        // The patch takes the node that starts it after the other empty ones.
        var spare = Stream.of(2, 3, 1).map(machines::machine).filter(machine -> !machine.equals(owner)).toList();
        var before = daemons();
        ansible.publish(Packages.nextRelease("deb"));
        ansible.set("quorate_version", NEXT);

        machines.sh(spare.getFirst(), "echo 'DPkg::Post-Invoke { \"clusvcadm -Z web\"; };' > /etc/apt/apt.conf.d/trap");
        ansible.play("-e", "quorate_check_attempts=12").failed().said("the cluster is not well", "web is paused");
        assertThat(machines.all()).filteredOn(machine -> version(machine).equals(NEXT))
                .containsExactly(spare.getFirst());
        assertThat(daemons()).filteredOn(before::contains).hasSize(2);
        assertThat(machines.running()).containsExactly(owner);

        machines.sh(owner, "clusvcadm -U web");
        // As an unattended upgrade would, which leaves the old daemons running.
        machines.sh(spare.getLast(), "apt-get update && apt-get install -y quorate quorate-agents quorate-runtime");
        String upgraded = daemons(spare.getFirst());
        ansible.play().succeeded();
        assertThat(versions()).containsOnly(NEXT);
        assertThat(daemons()).contains(upgraded).doesNotContainAnyElementsOf(before);
        assertThat(machines.running()).hasSize(1);
        assertWell();
        assertThat(ansible.play().succeeded().changed()).isEmpty();
    }

    @Tag("part-rollout")
    @Test
    void upgradesThePackagesOfTheLastReleaseByOnePatch() throws Exception {
        startTwoNodesOfTheLastRelease();
        var before = machines.all().subList(0, 2).stream().map(this::daemons).toList();

        try (var meter = new OutageMeter(machines.site().client(), "web", ADDRESS)) {
            ansible.play().succeeded();

            String report = machines.sh(machines.machine(2), "quorate node patch --continue");
            System.out.println(report);
            assertThat(report).containsPattern("(?s)(: run the command on node..*){2}All steps have passed");
            meter.assertAgreesWith(report);
        }
        assertThat(versions()).containsExactly(BUILT, BUILT, "");
        assertThat(machines.all().subList(0, 2)).map(one -> daemons(one)).doesNotContainAnyElementsOf(before);
        assertWell();
    }

    @Tag("part-rollout")
    @Test
    void upgradesTheLastReleaseAfterAnInterruptionAndAddsANode() throws Exception {
        String threeNodes = ansible.read("inventory.yml");
        startTwoNodesOfTheLastRelease();
        ansible.set("quorate_check_attempts", "12");
        Blade owner = machines.owner();
        Blade spare = machines.other(owner);
        String service = machines.process(owner).orElseThrow();
        assertThat(ansible.play("--check").succeeded().said("restart the daemons").changed())
                .containsExactly("node1", "node2");

        machines.sh(spare, """
                cd /usr/local/bin && cat > quorate <<'END' && chmod +x quorate
                #!/bin/sh
                [ "$1" != start ] || { rm "$0"; echo interrupted >&2; exit 1; }
                exec /usr/sbin/quorate "$@"
                END
                """);
        ansible.play().failed().said("has given no sign of life", "stays drained");
        assertThat(machines.process(owner)).hasValue(service);

        machines.sh(spare, "quorate start && quorate node resume node" + spare.number());
        ansible.play().succeeded();
        assertThat(versions()).containsExactly(BUILT, BUILT, "");
        assertThat(machines.running()).containsExactly(spare);

        ansible.write("inventory.yml", threeNodes);
        ansible.set("quorate_two_node", "false");
        ansible.play().succeeded();
        assertThat(assertWell()).contains("nodes: 3, services running: 1 of 1");

        machines.sh(owner, "quorate node drain node3");
        assertThat(ansible.play().succeeded().said("node3 is drained").changed()).isEmpty();
        mistakesAreExplainedAndChangeNothing();
    }

    private void mistakesAreExplainedAndChangeNothing() throws IOException {
        String version = query("/cluster/@config_version");
        ansible.play("-e", "quorate_version=9.9.9-1").failed().said("packages must have one file of version 9.9.9-1");
        ansible.write("inventory.yml", ansible.read("inventory.yml").replace("quorate_services", "quorate_service"));
        ansible.play().failed().said("quorate_services has no value", "would remove web");
        ansible.set("quorate_services", "'<service>'");
        assertThat(ansible.play().failed().said("quorate config apply: standard input:").changed()).isEmpty();
        assertThat(query("/cluster/@config_version")).isEqualTo(version);
    }

    /** The service is that of the inventory, with a server that a client can measure. It runs on node1. */
    private void startTwoNodesOfTheLastRelease() throws Exception {
        for (Blade machine : machines.all()) {
            machines.sh(machine, """
                    cat > /usr/local/bin/web <<'END' && mkdir -p /usr/lib/quorate/runtime/lib/server
                    exec %s
                    END
                    sed -i 's|^ExecStart=.*|ExecStart=/bin/sh /usr/local/bin/web|' /etc/systemd/system/web.service
                    systemctl daemon-reload""".formatted(OutageMeter.SERVER));
            machines.install(Packages.jdkArchives(), machine, "/usr/lib/quorate/runtime/lib/server");
        }
        for (Blade machine : machines.all().subList(0, 2)) {
            machines.sh(machine, "nft flush ruleset");
            machines.deliver(Releases.packages(Releases.LAST), machine);
            machines.sh(machine, "cd /usr/src/quorate && apt-get install -y ./quorate_*.deb ./quorate-agents_*.deb"
                    + " ./quorate-runtime_*.deb");
        }
        machines.sh(machines.machine(1), """
                mkdir -p /etc/cluster && cat > /etc/cluster/cluster.conf <<'END' && quorate setup shop node1 node2
                <cluster name="shop" config_version="1">
                  <cman transport="udpu" two_node="1" expected_votes="1"/>
                  <clusternodes>
                    <clusternode name="node1" nodeid="1">
                      <fence><method name="1"><device name="ipmi" ip="192.168.100.121"/></method></fence>
                    </clusternode>
                    <clusternode name="node2" nodeid="2">
                      <fence><method name="1"><device name="ipmi" ip="192.168.100.122"/></method></fence>
                    </clusternode>
                  </clusternodes>
                  <fencedevices>
                    <fencedevice name="ipmi" agent="fence_ipmilan" username="admin" password="%s"/>
                  </fencedevices>
                  <rm>
                    <service name="web" recovery="relocate">
                      <ip address="%s"/>
                      <systemd name="app" unit="web.service"/>
                    </service>
                  </rm>
                </cluster>
                END
                """.formatted(ControlMachine.PASSWORD_MARK, ADDRESS));
        machines.owner();
        machines.sh(machines.machine(1), "quorate service move web node1");
        machines.everywhere("rm /root/.ssh/id_ed25519");
        ansible.write("inventory.yml", ansible.read("inventory.yml").replaceFirst(" +node3: .*\n", ""));
        ansible.set("quorate_open_firewall", "true");
        ansible.set("quorate_two_node", "true");
    }

    private void usePassword(String password) {
        ansible.set("vault_ipmi_password", "'" + password.replace("'", "''") + "'");
    }

    private String assertWell() {
        String verdict = machines.sh(machines.machine(1), "quorate check --timeout 10");
        assertThat(verdict).startsWith("OK: shop is well");
        return verdict;
    }

    private String query(String path) {
        return machines.sh(machines.machine(2), "ccs_tool query " + path).strip();
    }

    private List<String> versions() {
        return onEach(RoleTest::version);
    }

    /** Empty without the package. */
    private static String version(Blade machine) {
        return machine.run("dpkg-query", "-W", "-f", "${Version}", "quorate").out();
    }

    private List<String> daemons() {
        return onEach(this::daemons);
    }

    /** Changes with each restart. */
    private String daemons(Blade machine) {
        return machines.sh(machine, "hostname && cat /run/cluster/cmand.pid /run/cluster/rgmanager.pid");
    }

    private <T> List<T> onEach(Function<Blade, T> question) {
        return machines.all().stream().map(question).toList();
    }
}
