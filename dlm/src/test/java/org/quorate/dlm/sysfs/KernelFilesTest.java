package org.quorate.dlm.sysfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;

/** The files of a lockspace in sysfs, as plain files. configfs needs a real kernel, which the system tests have. */
class KernelFilesTest {
    @TempDir
    private Path root;

    /** The name is percent-encoded. */
    private Path lockspace(String name, String id) throws IOException {
        var folder = Files.createDirectories(Path.of(URI.create(root.toUri() + "sys/kernel/dlm/" + name)));
        Files.writeString(folder.resolve("id"), id + "\n");
        Files.createFile(folder.resolve("event_done"));
        return folder;
    }

    @ParameterizedTest
    @CsvSource({"0, CONNECTING", "1, REBUILDING", "15, REBUILDING", "3f, REBUILDING", "55, DONE", "ff, DONE"})
    void theStatusOfARecoveryIsHexadecimal(String status, KernelEvent.RecoveryStage stage) throws IOException {
        var folder = lockspace("files", "7");
        Files.writeString(folder.resolve("recover_status"), status + "\n");
        Files.writeString(folder.resolve("recover_nodeid"), "12\n");

        assertThat(new KernelFiles(root).readRecovery(new KernelEffect.ReadRecovery("files", 3)))
                .isEqualTo(new KernelEvent.RecoveryRead("files", 3, stage, 12));
    }

    @ParameterizedTest
    @CsvSource({"shop:files, 1, REPLAYING", "shop:files, 0, DONE", "shop:oldfiles, 1, DONE"})
    void gfs2SaysWhetherItWaitsForAReplay(String table, String block, KernelEvent.RecoveryStage stage)
            throws IOException {
        var folder = lockspace("files", "7");
        Files.writeString(folder.resolve("recover_status"), "55\n");
        Files.writeString(folder.resolve("recover_nodeid"), "1\n");
        Files.writeString(Files.createDirectories(root.resolve("sys/fs/gfs2/" + table + "/lock_module"))
                .resolve("block"), block + "\n");

        assertThat(new KernelFiles(root).readRecovery(new KernelEffect.ReadRecovery("files", 3)).stage())
                .isEqualTo(stage);
    }

    @Test
    void aMountWithANameThatIsNoTextGetsItsAnswer() throws IOException {
        var folder = lockspace("caf%E9%0A", "0");

        new KernelFiles(root).answer("café\n", KernelEffect.Verdict.BAD_NAME);

        assertThat(folder.resolve("event_done")).hasContent("-22");
    }

    @Test
    void aMountThatWasNeverAMemberIsFailed() throws IOException {
        var folder = lockspace("files", "0");
        new KernelFiles(root).requireNoMember();

        assertThatIOException().isThrownBy(new KernelFiles(root)::failWaitingMounts).withMessageContaining("ending");

        assertThat(folder.resolve("event_done")).hasContent("-108");
    }

    @Test
    void anEarlierMemberIsNotTouched() throws IOException {
        var folder = lockspace("files", "3000000000");

        assertThatIOException().isThrownBy(new KernelFiles(root)::failWaitingMounts)
                .withMessageContainingAll("lockspace files", "reboot this node");

        assertThat(folder.resolve("event_done")).isEmptyFile();
    }

    @ParameterizedTest
    @CsvSource({"192.168.1.2, 02000000c0a80102", "fd00::5, 0a00000000000000fd000000000000000000000000000005"})
    void anAddressIsASockaddrStorage(String address, String start) {
        assertThat(HexFormat.of().formatHex(SocketAddresses.of(InetAddress.ofLiteral(address), 0)))
                .isEqualTo(start + "0".repeat(256 - start.length()));
    }
}
