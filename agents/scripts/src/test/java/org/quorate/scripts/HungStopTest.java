package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.kernel.KernelStatus;

/** Stops in which a program hangs on dead storage. The agents' seconds pass in milliseconds here. */
@Tag("system")
class HungStopTest {
    private static final String HANG = "trap '' TERM; exec /bin/sleep 100\n";

    @TempDir
    private Path folder;
    private Installed node;
    private LoopDevice disk;

    @BeforeEach
    void install() throws IOException {
        node = new Installed(folder);
        disk = node.loopDevice();
        // The agents write to the trigger below QUORATE_ROOT. The machine's own is covered all the same.
        node.sh("mkdir " + folder + "/proc; [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null"
                + " /proc/sysrq-trigger");
        node.program("reboot", "echo \"$@\" >> \"$QUORATE_ROOT/reboots\"\n");
        node.program("sleep", "[ $1 = 1 ] || exec /bin/sleep $1\n");
        node.mountMemoryForSharedTypes();
        node.program("lvm", "case $* in *_name*) echo vg ;; *lv_active*) echo active ;; *tags*) uname -n ;; esac\n");
    }

    @AfterEach
    void remove() {
        if (disk != null) {
            disk.close();
        }
        if (node != null) {
            node.close();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({"fs, umount", "fs, fuser", "clusterfs, umount", "netfs, umount", "lvm, lvm"})
    void selfFencesWhileAProgramHangs(String type, String program) throws IOException {
        if (type.equals("clusterfs")) {
            disk.rewrite("gfs2");
        }
        assertThat(agent(type, "start", "1")).isZero();
        node.program("umount", "exit 32\n");
        node.program(program, HANG);
        assertThat(agent(type, "stop", "1")).isEqualTo(1);
        assertThat(folder.resolve("reboots")).hasContent("-f -n");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({"true, 0, self_fence is not set", "false, 1, it never started here"})
    void otherwiseWarnsAndWaits(boolean started, String selfFence, String because) throws IOException {
        if (started) {
            assertThat(agent("fs", "start", selfFence)).isZero();
        }
        node.program("readlink", "until grep -q 'has hung for 30 s; still waiting' " + folder
                + "/output; do /bin/sleep 0.01; done; exec /usr/bin/readlink \"$@\"\n");
        assertThat(agent("fs", "stop", selfFence)).isZero();
        assertThat(folder.resolve("reboots")).as(because).doesNotExist();
    }

    /** Each second, the disk completes a read; the unmount takes twice the limit. */
    @Test
    void aSlowUnmountIsNoReasonToRebootWhileTheDiskWorks() throws IOException {
        assertThat(agent("fs", "start", "1")).isZero();
        node.program("sleep", "dd if=" + disk.name() + " of=/dev/null iflag=direct count=1; echo >> " + folder
                + "/seconds; [ $(wc -l < " + folder + "/seconds) -lt 60 ] || exec /bin/sleep 100\n");
        node.program("umount", "until [ $(cat " + folder + "/seconds | wc -l) -ge 60 ]; do /bin/sleep 0.01; done\n"
                + "exec /usr/bin/umount \"$@\"\n");
        assertThat(agent("fs", "stop", "1")).isZero();
        assertThat(folder.resolve("reboots")).doesNotExist();
    }

    /** The unmount takes twice the limit, without any I/O. */
    @Test
    void frozenFilesAreNoReasonToReboot() throws IOException {
        assertThat(agent("fs", "start", "1")).isZero();
        node.reportKernel(new KernelStatus("", List.of(new KernelStatus.Lockspace("files", KernelStatus.Role.MEMBER,
                List.of("n1", "n2"), KernelStatus.Wait.FENCING, List.of("n2"), 0))));
        node.program("sleep", "echo >> " + folder + "/seconds; [ $(wc -l < " + folder + "/seconds) -lt 60 ] ||"
                + " exec /bin/sleep 100\n");
        node.program("umount", "until [ $(cat " + folder + "/seconds | wc -l) -ge 60 ]; do /bin/sleep 0.01; done\n"
                + "exec /usr/bin/umount \"$@\"\n");
        assertThat(agent("fs", "stop", "1")).isZero();
        assertThat(folder.resolve("reboots")).doesNotExist();
    }

    @Test
    void resetsTheNodeIfTheRebootHangsToo() throws IOException {
        assumeTrue(Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().equals("pid:[4026531836]"),
                "a container does not use SysRq");
        assertThat(agent("fs", "start", "1")).isZero();
        node.program("sleep", "");
        node.program("umount", HANG);
        node.program("reboot", "until [ -s " + folder + "/proc/sysrq-trigger ]; do /bin/sleep 0.01; done\n");
        assertThat(agent("fs", "stop", "1")).isEqualTo(1);
        assertThat(folder.resolve("proc/sysrq-trigger")).hasContent("b");
    }

    /** Its output goes to a file: the hanging program would keep a pipe open. */
    private int agent(String type, String action, String selfFence) {
        return node.agentWritingTo(folder.resolve("output"), type, action, Map.of("device", disk.name(),
                "mountpoint", folder + "/data", "host", "filer", "export", "/home", "vg_name", "vg",
                "force_unmount", "1", "self_fence", selfFence)).status();
    }
}
