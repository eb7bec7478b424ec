package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** Types docs/amha.md on two blades with systemd, Debian's Tomcat and its fence_bladecenter. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class AmhaPageTest {
    @Test
    void thePageLeadsToAFailover(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/share/tomcat10/bin/catalina.sh");
        Files.createFile(Files.createDirectories(folder.resolve("disks/disk/etc")).resolve("keep-hostname"));
        try (var site = RecipeSite.boot(folder, "amha", 2, 2, "tomcat10.service")) {
            var machines = site.machines();
            site.awaitBoot();
            machines.everywhere("systemctl enable tomcat10 quorate.target && " + GettingStarted.openPort(8080));

            site.followInstalled(Page.of("amha.md").commands());

            assertThat(machines.running()).containsExactly(machines.machine(1));
            assertThat(machines.twice()).isEmpty();
            assertThat(machines.switched()).containsExactly("blade 2 off", "blade 2 on");
            aScriptWithoutStatusIsNamedBeforeItsStart(machines);
        }
    }

    private static void aScriptWithoutStatusIsNamedBeforeItsStart(Machines machines) {
        var am1 = machines.machine(1);
        String finding = "has no status action in /etc/app";
        String add = "quorate service add app script file=/etc/app";
        machines.type(am1, "sed '/status)/d; s|systemctl.*;;|touch /run/app.$1 ;;|' /etc/init.d/tomcat > /etc/app"
                + " && chmod +x /etc/app");

        assertThat(machines.type(am1, "! " + add + " && [ ! -e /run/app.start ]")).contains("amcluster1 " + finding);

        machines.type(am1, add + " --force --no-wait");
        assertThat(machines.type(am1, "ccs_config_validate")).contains(finding);
        assertThat(machines.type(am1, "! quorate check -t 30")).contains("status action in /etc/app");
    }
}
