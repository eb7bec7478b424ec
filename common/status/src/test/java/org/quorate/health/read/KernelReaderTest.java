package org.quorate.health.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Role;
import org.quorate.protocol.kernel.KernelStatus.Wait;
import org.quorate.system.Paths;

class KernelReaderTest {
    private Paths paths;
    private KernelReader reader;

    @BeforeEach
    void mount(@TempDir Path root) throws IOException {
        paths = new Paths(root);
        reader = new KernelReader(paths);
        write("sys/fs/gfs2/shop:old-files/id", "253:1\n");
        write("sys/fs/gfs2/shop:files/id", "253:10\n");
        write("proc/self/mountinfo", """
                30 1 253:1 / /old rw - gfs2 /dev/mapper/old rw
                31 1 253:10 / /srv/our\\040files rw shared:7 - gfs2 /dev/mapper/files rw
                32 1 253:10 /www /www rw shared:7 - gfs2 /dev/mapper/files rw
                """);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(paths.at(file).getParent());
        Files.writeString(paths.at(file), text);
    }

    private static KernelStatus.Lockspace lockspace(String name, Role role, Wait wait, long agoMillis) {
        return new KernelStatus.Lockspace(name, role, List.of("n1"), wait, List.of("n3"),
                -Duration.ofMillis(agoMillis).toNanos());
    }

    @Test
    void reportsWhatWaitsWithItsMountPointAndWallClockTime() {
        var status = new KernelStatus("", List.of(lockspace("files", Role.MEMBER, Wait.FENCING, 5000),
                lockspace("lvm_data", Role.JOINING, Wait.PORT, 4999), lockspace("old", Role.MEMBER, Wait.NONE, 9000)));
        assertThat(reader.report(status, 0, 60_200).waiting()).containsExactly(
                new KernelReport.Waiting("files", "/srv/our files", true, Wait.FENCING, List.of("n3"), 55_000, true),
                new KernelReport.Waiting("lvm_data", "", false, Wait.PORT, List.of("n3"), 55_000, false));
    }

    @Test
    void aNodeWithoutAControllerHasNoReport() {
        assertThat(reader.read()).isEmpty();
        assertThat(new KernelReader(new Paths(paths.at("empty"))).mountPoint("files")).isEmpty();
    }
}
