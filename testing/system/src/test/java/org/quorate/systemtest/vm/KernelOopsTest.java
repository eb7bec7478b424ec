package org.quorate.systemtest.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/**
 * The only node of a cluster has a real oops under Debian's kdump-tools. The node is a virtual machine without a
 * network, which runs {@code site/kdump/disk/usr/local/sbin/scenario}.
 */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-kdump")
class KernelOopsTest {
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final Path SCRIPTS = Build.HOME.resolve("testing/system/src/test/site/kdump");
    private static final Path ROOT = Build.HOME.resolve("testing/system/target/kdump-root");
    private static final Path CONSOLE = Build.HOME.resolve("testing/system/target/kdump/node1.console");
    private static final String BUG = "BUG: kernel NULL pointer dereference, address: 0000000000000000";
    /** The options after {@code crashkernel} make the emulation faster. */
    private static final String KERNEL_OPTIONS = "root=/dev/vda rw console=ttyS0 quiet crashkernel=256M tsc=reliable"
            + " mitigations=off init_on_alloc=0 transparent_hugepage=never norandmaps cryptomgr.notests";

    @TempDir
    private Path folder;

    @Test
    void nodeWhyQuotesAnOopsThatKdumpSaved() throws IOException {
        Needs.root();
        Needs.tree();
        Needs.programs("mmdebstrap", "apt-get", "qemu-system-x86_64", "mkfs.ext4", "debugfs");
        run("sh", SCRIPTS + "/root.sh", ROOT.toString());
        run("sh", SCRIPTS + "/image.sh", folder.toString(), ROOT.toString(), Build.TREE.toString());

        runMachineUntilOff();

        run("debugfs", "-R", "rdump /var/crash /var/log/scenario " + folder, folder + "/disk.raw");
        assertThat(savedMessages()).contains(BUG, "oops_init").doesNotContain("Kernel panic");
        assertThat(folder.resolve("scenario/why")).content().contains("Cause: kernel-failed")
                // The crash has the time of the record's end, and not the later one of the dump.
                .containsPattern("( +\\S+ +node1 +)this node's own record breaks off here\n\\1the kernel crashed: "
                        + BUG);
    }

    private void runMachineUntilOff() throws IOException {
        Files.createDirectories(CONSOLE.getParent());
        var qemu = Output.of(LIMIT, List.of("qemu-system-x86_64", "-nodefaults", "-display", "none", "-machine", "pc",
                "-accel", "tcg", "-cpu", "Westmere", "-m", "1536", "-kernel", folder + "/kernel",
                "-initrd", folder + "/initrd", "-append", KERNEL_OPTIONS, "-serial", "file:" + CONSOLE,
                "-drive", "file=" + folder + "/disk.raw,format=raw,if=virtio,cache=unsafe"));
        assertThat(qemu.success()).as("the machine switches itself off, see %s: %s", CONSOLE, qemu).isTrue();
    }

    /** The kernel's messages in the only dump. */
    private String savedMessages() throws IOException {
        try (var files = Files.walk(folder.resolve("crash"))) {
            var messages = files.filter(file -> file.getFileName().toString().startsWith("dmesg.")).toList();
            assertThat(messages).as("messages that kdump-tools saved, see %s", CONSOLE).hasSize(1);
            return Files.readString(messages.getFirst(), ISO_8859_1);
        }
    }

    private static void run(String... command) {
        Output.of(LIMIT, List.of(command)).text();
    }
}
