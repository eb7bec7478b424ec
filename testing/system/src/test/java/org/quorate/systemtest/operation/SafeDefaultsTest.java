package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeReboot;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.KernelMirror;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.SharedMachines;

/**
 * What happens without options, on a pair that only {@code quorate setup} and {@code service add} have made. A third
 * machine stands beside it.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SafeDefaultsTest {
    private static final String CONF = "/etc/cluster/cluster.conf";
    /** The site's own settings keep ricci from starting. The script worker-bad fails to start. */
    private static final String PREPARE = """
            rm -f /etc/cluster/authkey && sed -i /RICCI_START/d /etc/default/cman
            ln -s worker-web /etc/init.d/worker-other
            ln -s worker-web /etc/init.d/worker-bad && touch /srv/shared/bad.start
            printf '#!/bin/sh\\n/etc/init.d/cman start && /etc/init.d/rgmanager start\\n' \\
                > /etc/init.d/cluster.sh && chmod +x /etc/init.d/cluster.sh
            """;
    private static final String SETUP = "quorate setup shop amcluster1 amcluster2 -a fence_bladecenter"
            + " -o ip=192.168.110.47 -o username=USERID -o password=PASSW0RD -o amcluster1:plug=1 -o amcluster2:plug=2";
    private static final int LAST = Order.DEFAULT + 1;

    @TempDir
    static Path folder;
    @RegisterExtension
    static final SharedMachines SHARED = new SharedMachines(Path.of("target", "safe-defaults"), SafeDefaultsTest::pair);
    private Machines machines;

    private static Machines pair(Path folder) throws Exception {
        Needs.programs("/usr/sbin/sshd", "ssh", "nft", "apt-ftparchive", "python3");
        Needs.packagedFenceAgent();
        var machines = Machines.boot(folder, 3);
        try {
            for (Blade machine : machines.all()) {
                machines.install(Build.TREE, machine);
                machines.sh(machine, PREPARE + BladeReboot.MAKE_ORDERLY + "\n" + BladeSsh.ENABLE);
            }
            machines.sh(machines.machine(1),
                    SETUP + " && quorate service add web script name=web file=/etc/init.d/worker-web");
            return machines;
        } catch (IOException | RuntimeException failed) {
            machines.close();
            throw failed;
        }
    }

    @BeforeEach
    void borrow() throws Exception {
        machines = SHARED.borrow(folder);
    }

    private String exits(int status, String line) {
        return exits(1, status, line);
    }

    private String exits(int machine, int status, String line) {
        var output = machines.machine(machine).run(Duration.ofMinutes(6), "sh", "-c", "exec 2>&1; cd /; " + line);
        System.out.println("am" + machine + "# " + line + "\n" + output.out());
        assertThat(output.status()).as("%s%n%s", line, output.out()).isEqualTo(status);
        return output.out();
    }

    @Test
    void ricciListensOnlyOnceItHasAClient() {
        assertThat(exits(0, "ss -Hltn; pgrep -fa 'ricc[i]' || :")).doesNotContain(":11111", "ricci");

        assertThat(exits(0, "ricci_admin enrol && ss -Hltn && /etc/init.d/ricci stop")).contains(":11111");
    }

    @Test
    void ccsdClosesAFileThatOthersCanRead() {
        exits(0, "chmod 644 " + CONF + " && /etc/init.d/ccsd restart");

        assertThat(exits(1, "setpriv --reuid nobody --regid nogroup --clear-groups grep -c PASSW0RD " + CONF
                + " || exit 1")).contains("Permission denied");
    }

    @Test
    void aKeyOverridesOnlyItsOwnObjection() {
        String change = "quorate service add web script name=x file=/etc/absent colour=red --dry-run ";

        assertThat(exits(4, change)).contains("add --override service-down,mistake,node-lacks");
        assertThat(exits(4, change + "--yes")).contains("add --override service-down,mistake,node-lacks");
        assertThat(exits(4, change + "--override mistake")).contains("add --override service-down,node-lacks");
        exits(0, change + "--override mistake,node-lacks,service-down");
    }

    @Test
    void aChangeThatFailsIsUndone() {
        String said = exits(1, "quorate service set web web file=/etc/init.d/worker-bad");

        assertThat(exits(0, "cat " + CONF)).doesNotContain("worker-bad");
        assertThat(machines.running()).hasSize(1);
        assertThat(said).contains("the change was undone, after an outage of service:web of up to")
                .doesNotContain("No running service is interrupted");
    }

    @Test
    void soIsOneOfAServiceThatWasDownAlready() {
        exits(1, "quorate service add broken script name=bad file=/etc/init.d/worker-bad --no-undo");

        String said = exits(1, "quorate service add broken script name=more file=/etc/init.d/worker-other");

        assertThat(exits(0, "cat " + CONF)).doesNotContain("worker-other");
        assertThat(said).contains("the change was undone", "--no-undo");
        exits(0, "quorate service remove broken");
    }

    @Test
    void anOldCopyRemovesNoLaterService() {
        exits(0, "cp " + CONF + " /tmp/old && quorate service add other script file=/etc/init.d/worker-other");

        assertThat(exits(4, "quorate config apply /tmp/old")).contains("would remove service:other");
        assertThat(exits(4, "sed 's/config_version=\"/&9/' /tmp/old | quorate config apply - --yes"))
                .as("with a raised version").contains("would remove service:other");
        exits(0, "/etc/init.d/worker-other status || ssh amcluster2 /etc/init.d/worker-other status");
        exits(0, "quorate service remove other");
    }

    @Test
    void aStartNamesTheNewerFileOfAnotherNode() {
        exits(0, "quorate stop --all");
        exits(2, 0, "cp " + CONF + " /tmp/kept && sed -i 's/config_version=\"/&9/; s/\"web\"/\"www\"/' " + CONF);

        String said = exits(0, "quorate start --all --dry-run");

        exits(2, 0, "cp /tmp/kept " + CONF + " && quorate start --all");
        assertThat(said).contains("amcluster2 has version 9", "lacks service:web").doesNotContain("it starts");
    }

    @Test
    void theExamplesKeepOrders() {
        assertThat(exits(0, "cd /usr/share/doc/quorate/examples && grep -c 'keep_orders=\"1\"' quorum-disk.conf"
                + " three-nodes.conf two-nodes.conf").lines()).hasSize(3).allMatch(line -> line.endsWith(":1"));
    }

    @Test
    void theManualsPatchInstallsTheKernelAndNamesTheOneThatRuns() throws IOException {
        String patch = "quorate node patch --node amcluster2 --hold 1 --force --reboot -- "
                + Pattern.compile("--reboot -- ('[^']*apt-get[^']*')").matcher(Files.readString(
                        Build.HOME.resolve("docs/drill.md"))).results().findFirst().orElseThrow().group(1);
        exits(2, 0, KernelMirror.prepare("apt-get") + KernelMirror.SERVE);

        String report = exits(0, patch);

        exits(2, 0, "dpkg -s image-2");
        assertThat(report).contains("amcluster2 runs kernel " + exits(2, 0, "uname -r").strip());
    }

    @Test
    void aPredictionWithoutTheAgentsIsRefused() {
        String said = exits(0, "unshare -m sh -c 'mount -t tmpfs none /usr/share/cluster &&"
                + " quorate check --offline --draft " + CONF + " --if-down amcluster1'; echo status $?");

        assertThat(said).contains("has no agent for <service>").doesNotContain("status 0");
    }

    @Test
    void aBroadcastAddressAndRootsHomeAreNoResources() {
        for (String resource : List.of("ip address=192.168.100.255", "fs device=/dev/absent mountpoint=/root")) {
            assertThat(exits(0, "! quorate service add odd " + resource + " --force --dry-run"))
                    .containsAnyOf("has the broadcast address", "a system directory");
        }
    }

    @Test
    void rgTestStartsNoSecondCopy() {
        Blade owner = machines.owner();
        String start = "rg_test test " + CONF + " start script web";

        assertThat(exits(3 - owner.number(), 255, start)).contains("service:web", "would run twice");
        exits(owner.number(), 0, start);
    }

    @Test
    void theKernelsPortFollowsTheListOfNodesEvenOnAStoppedOne() {
        String rules = "nft list ruleset | grep -o 'saddr [0-9.]* tcp dport 21065' | sort;"
                + " grep -c 21065 /etc/nftables.conf";
        machines.everywhere("echo 'table inet own { chain entry { type filter hook input priority 0; }; }'"
                + " > /etc/nftables.conf && nft -f /etc/nftables.conf");
        exits(0, "quorate open-firewall amcluster1 amcluster2");

        exits(0, "quorate stop amcluster2");
        exits(0, "quorate node add amcluster3 plug=3 --force");
        exits(0, "quorate start amcluster2");
        for (int machine = 1; machine <= 3; machine++) {
            assertThat(exits(machine, 0, rules)).contains(".21 tcp", ".22 tcp", ".23 tcp").endsWith("\n3\n");
        }

        exits(0, "quorate node remove amcluster3");
        assertThat(exits(2, 0, rules)).doesNotContain(".23 tcp").endsWith("\n2\n");
    }

    @Test
    void anAbsentNodeIsNotFencedIfItsMachineIsAnotherClusters() {
        var switched = machines.switched();
        exits(0, "quorate stop amcluster2");
        exits(2, 0, "sed -i 's/name=\"shop\"/name=\"other\"/' " + CONF);

        assertThat(exits(1, "quorate node fence amcluster2 --force")).contains("it belongs to the cluster");

        assertThat(machines.switched()).isEqualTo(switched);
        exits(2, 0, "sed -i 's/name=\"other\"/name=\"shop\"/' " + CONF);
        exits(0, "quorate node fence amcluster2 --dry-run && quorate start amcluster2");
    }

    /** The third machine has the files of an old trial, whose other nodes are now the pair. */
    @Test
    @Order(LAST)
    void destroyLeavesTheRunningMachinesOfAnotherClusterAlone() {
        var process = machines.process(machines.owner());
        exits(3, 0, "quorate setup trial amcluster1 amcluster2 amcluster3 -a none --print > /tmp/trial"
                + " && mv /tmp/trial " + CONF + " && ccs_tool genkey");

        assertThat(exits(3, 1, "quorate destroy trial --force")).contains("amcluster1: it belongs to the cluster",
                "The same goes for amcluster2");
        exits(3, 1, "quorate destroy trial --yes");
        exits(3, 1, "quorate stop --all --force");
        exits(3, 0, "sed -i 's/name=\"trial\"/name=\"shop\"/' " + CONF);
        assertThat(exits(3, 1, "quorate destroy shop --force")).contains("amcluster1: its key is not");
        exits(3, 0, "quorate destroy shop --skip-foreign --force && test ! -e " + CONF);

        assertThat(machines.process(machines.owner())).isEqualTo(process);
        for (int machine = 1; machine <= 2; machine++) {
            assertThat(exits(machine, 0, "test -s /etc/cluster/authkey && clustat")).contains("Quorate");
        }
    }

    @Test
    @Order(LAST + 1)
    void destroyKeepsWhatItRemoves() {
        exits(0, "quorate destroy shop --force");

        assertThat(exits(2, 0, "test ! -e " + CONF + " && cd /var/backups/quorate-destroyed-* && stat -c %a ."
                + " && find . -type f")).startsWith("700").contains(CONF, "/etc/cluster/authkey");
    }
}
