package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDeviceConfig;
import org.quorate.config.xml.Setting;

class DeviceCheckTest {
    private static final String AGENT = """
            #!/bin/sh
            if [ "$1" = -o ]; then
              echo '<resource-agent><parameters><parameter name="action"/></parameters>'
              echo '<actions><action name="status"/><action name="%s"/></actions></resource-agent>'
              exit 0
            fi
            grep action= > "$0.calls"
            echo "login with s3cret"
            exit %d
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # lists | exit | state    | run with       | why
        monitor | 0    | ANSWERED | action=monitor | ''
        monitor | 1    | UNKNOWN  | action=monitor | fence_x: exit status 1: login with ...
        off     | 0    | UNASKED  | ''             | fence_x: cannot test a device that no node uses
        """)
    void runsNothingButMonitor(String listed, int exit, DeviceCheck.State state, String call, String why)
            throws Exception {
        var agent = Files.writeString(folder.resolve("fence_x"), AGENT.formatted(listed, exit));
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
        var calls = Files.createFile(folder.resolve("fence_x.calls"));
        var device = new FenceDeviceConfig("pdu", "fence_x",
                List.of(new Setting("option", "off"), new Setting("password", "s3cret")));

        assertThat(DeviceCheck.of(new AgentCatalogue(List.of(folder)), device)).isEqualTo(new DeviceCheck(state, why));
        assertThat(Files.readString(calls).strip()).isEqualTo(call);
    }
}
