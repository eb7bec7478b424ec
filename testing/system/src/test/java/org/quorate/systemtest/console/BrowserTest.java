package org.quorate.systemtest.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Sites;
import org.quorate.systemtest.kit.Violations;

@Tag("installed")
@Tag("alone")
@Tag("part-tour")
class BrowserTest {
    /** The forms use the names of today's fence agents. */
    private static final Map<String, String> NEWER_NAMES =
            Map.of("ipaddr", "ip", "login", "username", "passwd", "password", "blade", "plug", "port", "plug");

    @TempDir
    Path folder;

    @BeforeAll
    static void needs() {
        Needs.tree();
        Needs.packagedFenceAgent();
        Browser.require();
    }

    @Test
    void editorBuildsTheAmhaFileByClicks() throws Exception {
        buildsTheAmhaFile("editor.mjs");
    }

    @Test
    @Tag("nightly")
    void startPageBuildsTheAmhaFileInChinese() throws Exception {
        buildsTheAmhaFile("start.mjs");
    }

    /** The editor runs beside the site's power switch, so that it can test it. */
    private void buildsTheAmhaFile(String scenario) throws Exception {
        var file = folder.resolve("cluster.conf");
        try (var site = Sites.bare(folder)) {
            var editor = site.module().start("env", "QUORATE_ROOT=" + folder,
                    Build.TREE.resolve("usr/sbin/system-config-cluster").toString(), "-n", file.toString());
            String address = editor.inputReader().lines().filter(line -> line.startsWith("http")).findFirst()
                    .orElseThrow();
            Browser.run(site.module(), scenario, _ -> address);
            assertThat(editor.waitFor(30, TimeUnit.SECONDS)).as("Quit ends the editor").isTrue();
        }
        var amha = Build.HOME.resolve("demo/src/main/site/amha/disk/etc/cluster/cluster.conf");
        assertThat(meaning(ClusterFile.read(file).root().orElseThrow()))
                .isEqualTo(meaning(ClusterFile.read(amha).root().orElseThrow()));
    }

    private static String meaning(Element element) {
        return element.name() + element.attributes().stream()
                .map(one -> NEWER_NAMES.getOrDefault(one.name(), one.name()) + "=" + one.value()).sorted().toList()
                + "\n" + element.children().stream().map(BrowserTest::meaning).toList();
    }

    @Test
    @Tag("nightly")
    void consoleCreatesAndOperatesACluster() throws Exception {
        try (var machines = Machines.boot(folder, 3)) {
            for (var machine : machines.all()) {
                machines.install(Build.TREE, machine);
            }
            try {
                machines.everywhere("rm /etc/default/cman && /etc/init.d/ricci start");
                machines.sh(machines.machine(1), "id luci || useradd -r luci; /etc/init.d/luci start");
                assertThat(machines.sh(machines.machine(1),
                        "stat -c %U /proc/$(cat /run/cluster/luci.pid)/task/* | sort -u")).isEqualTo("luci\n");
                Browser.run(machines.site().client(), "cluster.mjs", line -> serve(machines, line.split(" ", 3)));
                assertThat(machines.twice()).isEmpty();
                assertThat(machines.sh(machines.machine(1), "cat /var/log/cluster/luci.log /var/log/cluster/ricci.log"))
                        .doesNotContain("\tat ", "PASSW0RD", "correct horse");
                machines.sh(machines.machine(1), "/etc/init.d/luci stop && ! ls /run/cluster/luci*");
            } finally {
                machines.report(Browser.PICTURES);
            }
        }
    }

    @Test
    @Tag("nightly")
    void consoleGrowsFencesAndRebootsAClusterUnderSystemd() throws Exception {
        var sites = Build.HOME.resolve("testing/system/src/test/site");
        var plan = Sites.barePlan(folder, 3, false);
        for (String file : List.of("console/disk/etc/boot", "trio/disk/usr/sbin/virsh",
                "trio/disk/etc/libvirt/qemu/guest.xml")) {
            var copy = plan.disks().resolve(file.split("/", 2)[1]);
            Files.createDirectories(copy.getParent());
            Files.copy(sites.resolve(file), copy);
        }
        try (var machines = Machines.bootWithSystemd(plan)) {
            for (var machine : machines.all()) {
                machines.await("systemd", () -> machine.run("systemctl", "is-active", "multi-user.target").success());
                machines.install(Build.TREE, machine);
            }
            try {
                machines.everywhere("rm /etc/default/cman; systemctl daemon-reload && systemctl start ricci");
                machines.sh(machines.machine(1), "id luci || useradd -r luci; systemctl start luci");
                Browser.run(machines.machine(1).place(), "tour.mjs", line -> serve(machines, line.split(" ", 3)));
                assertThat(machines.switched()).as("only on request").containsExactly("blade 3 off", "blade 3 on");
                machines.sh(machines.machine(1), "systemctl stop luci && ! ls /run/cluster/luci* && ! pgrep -u luci");
            } finally {
                machines.report(Browser.PICTURES.resolve("tour"));
            }
        }
    }

    @Test
    @Tag("nightly")
    void consoleEndsStandstillsAndKeepsTypedWork() throws Exception {
        onARunningCluster("standstills");
    }

    @Test
    @Tag("nightly")
    void consoleShowsReplicasAndAsksBeforeItStrands() throws Exception {
        onARunningCluster("ties");
    }

    @Test
    @Tag("nightly")
    void consoleStartsAndStopsNodesWithoutSsh() throws Exception {
        onARunningCluster("joins");
    }

    @Test
    @Tag("nightly")
    void consoleRebootsNodesInTurn() throws Exception {
        onARunningCluster("reboots");
    }

    @Test
    @Tag("nightly")
    void consoleExplainsAFailureAndDrawsTheMargins() throws Exception {
        onARunningCluster("record");
    }

    @Test
    @Tag("nightly")
    void consoleRunsDrillsAndAbortsAPatch() throws Exception {
        onARunningCluster("drills");
    }

    @Test
    @Tag("nightly")
    void consoleHelpsInAnOutageAndTellsTheTruthOfOrdersAndDrafts() throws Exception {
        onARunningCluster("outage");
    }

    @Test
    @Tag("nightly")
    void consoleKeepsPeopleAndTheirWorkApart() throws Exception {
        onARunningCluster("people");
    }

    private void onARunningCluster(String scenario) throws Exception {
        try (var machines = Machines.boot(folder, 3)) {
            for (var machine : machines.all()) {
                machines.install(Build.TREE, machine);
            }
            machines.configure();
            try {
                // With unicast, the scenario can part the nodes and leave them the power switch.
                machines.everywhere("sed -i 's,<cman>.*</cman>,<cman transport=\"udpu\"/>,' /etc/cluster/cluster.conf;"
                        + " for s in ccsd cman fenced rgmanager ricci; do /etc/init.d/$s start || exit; done");
                machines.sh(machines.machine(1), "id luci || useradd -r luci; /etc/init.d/luci start");
                Browser.run(machines.machine(1).place(), scenario + ".mjs",
                        line -> serve(machines, line.split(" ", 3)));
                Violations.assertNone(machines.twice());
            } finally {
                machines.report(Browser.PICTURES.resolve(scenario));
            }
        }
    }

    @Test
    void consoleLeadsToAFirstServiceAndWarnsOfItsFencing() throws Exception {
        try (var machines = Machines.boot(folder, 2)) {
            for (var machine : machines.all()) {
                machines.install(Build.TREE, machine);
            }
            try {
                machines.everywhere("rm /etc/default/cman && /etc/init.d/ricci start");
                machines.sh(machines.machine(1), "id luci || useradd -r luci; /etc/init.d/luci start");
                Browser.run(machines.site().client(), "first-service.mjs", line -> serve(machines, line.split(" ", 3)));
            } finally {
                machines.report(Browser.PICTURES.resolve("first-service"));
            }
        }
    }

    private static String serve(Machines machines, String[] words) {
        if (words[0].equals("owners")) {
            return machines.running().toString();
        }
        var machine = machines.machine(Integer.parseInt(words[1]));
        switch (words[0]) {
            case "off" -> machine.powerOff();
            case "on" -> machine.powerOn();
            case "booted" -> machines.await("the boot of " + machine,
                    () -> machine.run("test", "!", "-e", "/run/before").success());
            default -> {
                return machines.sh(machine, words[2]);
            }
        }
        return "";
    }
}
