package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.KeyFiles;

/** {@code ccs_tool rekey} on real nodes, of which one is down meanwhile. The logs are in {@code target/rekey}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class RekeyTest {
    private static final String START = "/etc/init.d/cman start && /etc/init.d/rgmanager start";
    private static final String JOIN = "/etc/init.d/ccsd start && cman_tool join -w && dlmd";

    @TempDir
    private Path folder;
    private Machines machines;

    @AfterEach
    void neverOnTwoNodes(TestInfo test) throws IOException {
        if (machines != null) {
            try (var ending = machines) {
                ending.report(Path.of("target", "rekey", test.getTestMethod().orElseThrow().getName()));
                assertThat(ending.twice()).isEmpty();
            }
        }
    }

    @Test
    void serviceAndLocksStayAndACopyBringsTheAbsentNodeBack() throws Exception {
        boot(3);
        var one = machines.machine(1);
        var two = machines.machine(2);
        var absent = machines.machine(3);
        machines.everywhere(machine -> machines.sh(machine, machine == absent ? JOIN : START));
        machines.sh(absent, "/etc/init.d/cman stop && /etc/init.d/ccsd stop");
        assertThat(machines.sh(absent, "ls /run/cluster")).doesNotContain(".sock");
        var owner = machines.owner();
        var service = machines.process(owner);
        List.of(one, two).forEach(machine -> machines.sh(machine, "dlm_tool join jobs"));
        machines.sh(one, "setsid dlm_lock jobs held -- sh -c 'touch /tmp/held; exec sleep 600' >/dev/null 2>&1 &");
        machines.await("the lock is held", () -> one.run("test", "-e", "/tmp/held").success());
        machines.sh(two, "setsid sh -c 'while [ ! -e /tmp/stop ]; do dlm_lock jobs busy$((n=n+1)) -- true; echo $?;"
                + " done >/tmp/results; touch /tmp/stopped' >/dev/null 2>&1 &");
        String epoch = generation(one);

        assertThat(machines.sh(two, "ccs_tool rekey"))
                .contains("is in use on amcluster1, amcluster2.", "amcluster3 is not a member: copy");

        assertThat(key(one)).isEqualTo(key(two)).isNotEqualTo(key(absent));
        assertThat(two.run("dlm_lock", "-n", "jobs", "held", "--", "true").status()).isEqualTo(1);
        machines.sh(two, "touch /tmp/stop");
        machines.await("locking has ended", () -> two.run("test", "-e", "/tmp/stopped").success());
        assertThat(machines.sh(two, "cat /tmp/results").lines()).containsOnly("0");

        machines.sh(absent, JOIN);
        awaitOutput(absent, "cman_tool status", "copy /etc/cluster/authkey from a member");
        assertThat(machines.sh(absent, "ccs_tool status")).containsPattern("amcluster1 .*different cluster key");
        assertThat(generation(one)).as("no member was lost, and the old key admits none").isEqualTo(epoch);

        Files.write(keyFile(absent), key(one));
        awaitOutput(absent, "cman_tool status", "Nodes: 3");
        machines.sh(absent, "dlm_tool join jobs && dlm_lock jobs free -- true");
        assertThat(absent.run("dlm_lock", "-n", "jobs", "held", "--", "true").status()).isEqualTo(1);
        assertThat(machines.process(owner)).isPresent().isEqualTo(service);
        assertThat(machines.switched()).isEmpty();
    }

    /** A device that wrongly says "off" ends the wait of a lone node at once, as ten minutes would. */
    @Test
    void oneOfTwoNodesDoesNotFenceItsPeerForAnotherKey() throws Exception {
        boot(2);
        var owner = machines.machine(1);
        var stale = machines.machine(2);
        machines.everywhere("sed -i 's/post_join_delay=\"60\"/post_join_delay=\"10\"/' /etc/cluster/cluster.conf");
        machines.everywhere(START);
        machines.settle();
        awaitOutput(stale, "cat /var/lib/cluster/fenced.devices", "amcluster1");
        machines.sh(stale, "/etc/init.d/rgmanager stop && /etc/init.d/cman stop");
        Files.writeString(stale.root().orElseThrow().resolve("usr/sbin/says-off"), """
                #!/bin/sh
                [ $# = 0 ] || exec /usr/sbin/real-agent "$@"
                input=$(cat)
                case $input in *action=status*) echo "Status: OFF"; exit 2 ;; esac
                echo "$input" | /usr/sbin/real-agent
                """);
        machines.sh(stale, "cd /usr/sbin && cp fence_bladecenter real-agent && chmod +x says-off"
                + " && mount --bind says-off fence_bladecenter");
        machines.sh(owner, "ccs_tool rekey");

        machines.sh(stale, JOIN + " && fenced && fence_tool join");
        awaitOutput(stale, "cat /var/log/cluster/cmand.log", "not fencing while 192.168.110.21 runs with a different");
        Files.write(keyFile(stale), key(owner));

        awaitOutput(stale, "cman_tool status", "Nodes: 2");
        machines.sh(stale, "/etc/init.d/rgmanager start");
        machines.settle();
        assertThat(machines.switched()).isEmpty();
    }

    @Test
    void membersMeetAfterAPowerCutInTheMiddleAndARerunFinishes() throws Exception {
        boot(2);
        var old = ClusterKey.of(key(machines.machine(1)));
        var accepted = new HeldKeys(old, ClusterKey.of(ClusterKey.generate()), false);
        for (var machine : machines.all()) {
            new KeyFiles(keyFile(machine)).store(HeldKeys.of(old), accepted);
        }
        Files.write(keyFile(machines.machine(1)), accepted.newest().bytes());

        machines.everywhere(START);
        machines.settle();
        var last = machines.machine(2);
        assertThat(machines.sh(last, "ccs_tool status")).contains("a change of the cluster key is unfinished");

        assertThat(machines.sh(last, "ccs_tool rekey")).contains("Finished the interrupted", accepted.newest().id());
        machines.everywhere("[ ! -e /etc/cluster/authkey-change ]");

        // A key that is put on a running member by hand must not cut it off.
        Files.write(keyFile(last), old.bytes());
        awaitOutput(last, "cat /var/log/cluster/ccsd.log", "was replaced on a running member");
        assertThat(last.run("ccs_tool", "rekey").err()).contains("amcluster2: /etc/cluster/authkey is not the key");
        machines.settle();
        assertThat(machines.switched()).isEmpty();
    }

    private void boot(int count) throws Exception {
        Needs.packagedFenceAgent();
        machines = Machines.boot(folder, count);
        for (var machine : machines.all()) {
            machines.install(Build.TREE, machine);
        }
        machines.configure();
    }

    private void awaitOutput(Blade machine, String command, String text) {
        machines.await(command + " prints " + text, () -> machine.run("sh", "-c", command).out().contains(text));
    }

    private String generation(Blade machine) {
        return machines.sh(machine, "cman_tool status | grep Generation");
    }

    private static byte[] key(Blade machine) throws IOException {
        return Files.readAllBytes(keyFile(machine));
    }

    private static Path keyFile(Blade machine) {
        return machine.root().orElseThrow().resolve("etc/cluster/authkey");
    }
}
