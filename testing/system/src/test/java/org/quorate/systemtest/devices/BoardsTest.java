package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.devices.imitation.DeviceType;

/** The {@link Row}s of the agents for management boards, and the mistakes of a first day with them. */
@Tag("installed")
@Tag("nightly")
@Tag("part-boards")
class BoardsTest {
    @TempDir
    private Path folder;

    @Test
    void ipmiFencesWithEachKindOfBoard() throws Exception {
        Row.run(folder, DeviceType.IPMI);
    }

    @Test
    void redfishFencesWithEachKindOfBoard() throws Exception {
        Row.run(folder, DeviceType.REDFISH);
    }

    @Test
    void setupNamesASelfSignedCertificate() throws Exception {
        try (var bench = Bench.boot(folder, DeviceType.REDFISH, "certificate")) {
            Output setup = bench.quorate(bench.machines().machine(1),
                    bench.setupCommand().replace(" -o power/ssl_insecure=1", ""));

            assertThat(setup.success()).isFalse();
            assertThat(setup.out()).contains("certificate", "ssl_insecure").doesNotContain("for usage");
        }
    }

    @Test
    void setupNamesAMissingIpmitool() throws Exception {
        try (var bench = Bench.boot(folder, DeviceType.IPMI, "ipmitool")) {
            // The mount hides the program from this blade alone.
            bench.machines().everywhere("mount --bind /etc/hostname /usr/bin/ipmitool");

            Output setup = bench.quorate(bench.machines().machine(1), bench.setupCommand());

            assertThat(setup.success()).isFalse();
            assertThat(setup.out()).contains("ipmitool").containsIgnoringCase("install the")
                    .doesNotContain("for usage");
        }
    }
}
