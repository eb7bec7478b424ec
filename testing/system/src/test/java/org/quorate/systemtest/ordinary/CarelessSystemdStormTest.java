package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.ControlGroups;
import org.quorate.systemtest.kit.Needs;

/** The {@link CarelessAdministrator} on nodes that systemd boots, with logind and with units as services. */
@Tag("installed")
@Tag("nightly")
@Tag("part-careless")
class CarelessSystemdStormTest extends OnSloppyNodes {
    CarelessSystemdStormTest() {
        super("careless-systemd-storm");
    }

    @Override
    void prepare(Path disk) throws IOException {
        Needs.programs("/usr/lib/systemd/systemd", "/usr/lib/systemd/systemd-logind", "dbus-daemon");
        Needs.tree();
        ControlGroups.require();
        super.prepare(disk);
        copy(SITES.resolve("careless/systemd"), disk);
        copy(SITES.resolve("guides/disk/etc/start-systemd"), disk.resolve("etc/start-systemd"));
        copy(Build.TREE.resolve("usr/lib/systemd"), disk.resolve("var/lib/units/usr/lib/systemd"));
        // quorate.target starts the daemons.
        Path boot = disk.resolve("etc/init.d/cluster.sh");
        Files.writeString(boot, Files.readString(boot).replaceAll("/etc/init.d/(cman|rgmanager) start\n", ""));
    }

    @AfterAll
    @Override
    void close() throws IOException {
        try {
            super.close();
        } finally {
            ControlGroups.remove();
        }
    }

    @Test
    void noCommandAddsAnOwnerOrBeliesItsPreview() throws IOException {
        assertThat(Upkeep.sh(owner(), "su - daemon -s /bin/sh -c 'cat /proc/self/cgroup'"))
                .as("the control group of a login, which needs the package libpam-systemd").contains("/session-");
        stormWithFreshSeed();
    }
}
