package org.quorate.systemtest.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** Runs the larger example of docs/ansible.md on hardened machines that cannot log in to each other. */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
@Tag("part-hardened-role")
class HardenedRoleTest {
    private static final Path LOGS = Path.of("target", "ansible", "hardened");

    @Test
    void buildsTwoNodesWithAnArbiterASecondLinkAndTwoDevices(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/bin/ansible-playbook", "ssh");
        try (var machines = Machines.bootHardened(folder, 3, "web.service", false)) {
            try {
                build(machines, new ControlMachine(machines, folder.resolve("control"), LOGS));
            } finally {
                machines.report(LOGS);
            }
        }
    }

    private static void build(Machines machines, ControlMachine ansible) throws IOException {
        machines.everywhere(machines.platform().adapted("""
                rm /usr/bin/ssh
                sed -i 's/-P secret /-P %s /' /usr/bin/ipmitool
                printf '%%s %%s\\n' 192.168.100.21 node1 192.168.100.22 node2 192.168.100.23 third \
                    192.168.110.21 node1-b 192.168.110.22 node2-b >> /etc/hosts
                """.formatted(ControlMachine.PASSWORD_MARK)));
        ansible.write("inventory.yml", machines.platform().adapted(Page.of("ansible.md").blocks("yaml").get(2)));
        ansible.set("vault_ipmi_password", ControlMachine.PASSWORD_MARK);
        ansible.set("vault_chassis_password", "PASSW0RD");

        ansible.play().succeeded();

        var first = machines.machine(1);
        assertThat(machines.sh(first, "quorate status; cman_tool nodes; quorate fence list"))
                .contains("3 of 3 votes", "up, up", "fence_ipmilan", "fence_bladecenter");
        assertThat(machines.running()).hasSize(1);
        assertThat(ansible.play().succeeded().changed()).isEmpty();
        ansible.play("--check", "-e", "quorate_watchdog=true").said("fence_daemon");
        machines.everywhere("! ls -d /run/quorate-relay.* /run/quorate-ports 2> /dev/null | grep .");
        assertThat(machines.switched()).isEmpty();
        assertThat(machines.twice()).isEmpty();
    }
}
