package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Hypervisor;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Violations;

/** The real fence_virsh, as {@code quorate setup} writes it, against a hypervisor that can save its machines. */
@Tag("installed")
@Tag("nightly")
@Tag("part-devices")
class SuspendedMachineTest {
    /** The hypervisor has another host key than the nodes. */
    private static final String CONNECT = BladeSsh.START + "\nsed -i 's/^[*]/amcluster*/' /root/.ssh/known_hosts"
            + " && ssh-keyscan -t ed25519 192.168.100.11 >> /root/.ssh/known_hosts";
    private static final String SETUP = "quorate setup shop amcluster1 amcluster2 amcluster3 -a fence_virsh"
            + " -o ip=192.168.100.11 -o username=root -o identity_file=/root/.ssh/id_ed25519"
            + " -o amcluster1:plug=node1 -o amcluster2:plug=node2 -o amcluster3:plug=node3";

    @Test
    void aSavedOwnerLosesItsMemoryAndAHungOneIsRebooted(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/sbin/fence_virsh", "/usr/sbin/sshd", "ssh");
        try (var machines = Machines.boot(folder, 3)) {
            try {
                createCluster(machines);
                saveTheOwner(machines);
                rebootAMemberThatHangs(machines);
            } finally {
                machines.report(Path.of("target", "devices", "suspended"));
            }
        }
    }

    private static void createCluster(Machines machines) throws Exception {
        Hypervisor.start(machines.site());
        for (Blade machine : machines.all()) {
            machines.install(Build.TREE, machine);
            machines.sh(machine, "rm -f /etc/cluster/authkey\n" + CONNECT);
        }
        machines.sh(machines.machine(1), "cp /srv/shared/ssh_key.pub " + Hypervisor.AUTHORIZED_KEYS + " && " + SETUP
                + " && quorate service add web script name=web file=/etc/init.d/worker-web --no-wait");
        machines.settle();
    }

    private static void saveTheOwner(Machines machines) throws Exception {
        Blade victim = machines.owner();
        String domain = "node" + victim.number();
        int switched = machines.switched().size();

        Hypervisor.virsh(machines.site(), "managedsave", domain);
        assertThat(Hypervisor.virsh(machines.site(), "domstate", domain)).isEqualTo("shut off");
        machines.await("the service moves", () -> machines.running().stream().anyMatch(one -> one != victim));

        Violations.assertNone(machines.twice());
        assertThat(machines.switched().stream().skip(switched)).containsExactly("blade " + victim.number() + " off");
        var log = machines.machine(victim.number() == 1 ? 2 : 1).root().orElseThrow()
                .resolve("var/log/cluster/fenced.log");
        assertThat(Files.readString(log)).contains("was off already, and stays off");

        Hypervisor.virsh(machines.site(), "start", domain);
        assertThat(victim.isOn()).isTrue();
        assertThat(machines.process(victim)).as("it has booted afresh").isEmpty();
        machines.sh(victim, CONNECT + " && /etc/init.d/cman start && /etc/init.d/rgmanager start");
        machines.settle();
    }

    private static void rebootAMemberThatHangs(Machines machines) {
        Blade victim = machines.owner();
        int switched = machines.switched().size();

        victim.signal("cmand", "STOP");
        machines.await("the service moves", () -> machines.running().stream().anyMatch(one -> one != victim));

        Violations.assertNone(machines.twice());
        assertThat(machines.switched().stream().skip(switched))
                .containsExactly("blade " + victim.number() + " off", "blade " + victim.number() + " on");
    }
}
