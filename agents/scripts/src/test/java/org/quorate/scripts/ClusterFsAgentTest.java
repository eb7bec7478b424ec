package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.exclusive.Mounts;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.scripts.Program.Outcome;

/** The agent clusterfs on real superblocks. Memory is mounted in the place of a cluster file system. */
@Tag("system")
@Tag("nightly")
@Tag("part-agents")
class ClusterFsAgentTest {
    @TempDir
    private Path folder;
    private Installed node;
    private LoopDevice disk;
    private final Map<String, String> attributes = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        node = new Installed(folder);
        disk = node.loopDevice();
        node.mountMemoryForSharedTypes();
        attributes.putAll(Map.of("mountpoint", folder + "/data", "device", disk.name()));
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

    @ParameterizedTest(name = "{0}, fstype {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # on the disk                        | fstype | the reason
          mkfs.ext4 -q $device               | ext4   | fstype="ext4" is not a cluster file system
          mkfs.ext4 -q $device               | ''     | has ext4, not GFS2 or OCFS2
          mkfs.ext4 -q $device               | gfs2   | has ext4, not GFS2 or OCFS2
          mkfs.ext4 -q $device; gfs2         | gfs2   | has no recognizable file system
          :                                  | ''     | has no recognizable file system
          gfs2                               | auto   | fstype="auto" is not a cluster file system
          gfs2; put 65632 lock_nolock        | gfs2   | has the lock protocol "lock_nolock"
          gfs; put 65632 lock_nolock         | ''     | has the lock protocol "lock_nolock"
          ocfs2; put 8416 X                  | ocfs2  | for local mounts
          put 1024 OCFSV2; put 1248 X        | ''     | for local mounts
        """)
    void refusesAFileSystemWithoutClusterLocks(String content, String type, String reason) {
        disk.rewrite(content);
        attributes.put("fstype", type);
        var start = agent("start");
        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).contains(reason, "use <fs>").hasLineCount(1);
        assertThat(folder.resolve("calls")).doesNotExist();
        assertThat(agent("status").status()).isEqualTo(7);
        assertThat(agent("stop").status()).isZero();
    }

    @Test
    void checksTheDeviceThatALabelNames() {
        String label = "q" + Long.toHexString(System.nanoTime());
        disk.rewrite("mkfs.ext4 -q -L " + label + " $device");
        attributes.put("device", "LABEL=" + label);
        assertThat(agent("start").output()).contains(disk.name() + " has ext4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"noatime,lockproto=lock_nolock", "lockproto=\"lock_nolock\"", "lock_nolock", "nocluster",
        "localcaching", "rw, bind", "loop,offset=4096", "lockproto=lock_dlm", "localflocks,noatime"})
    void refusesTheSameOptionsAsTheValidator(String options) {
        disk.rewrite("gfs2");
        attributes.put("options", options);
        var start = agent("start");
        var refused = Mounts.optionWithoutLocks(options)
                .or(() -> Optional.of("localflocks").filter(_ -> Mounts.hasLocalFileLocks(options)));
        refused.ifPresentOrElse(
                option -> assertThat(start.output()).contains("the option " + option + " bypasses"),
                () -> assertThat(start.status()).as(start.output()).isZero());
    }

    @Test
    void mountsEachTypeThatTheValidatorAccepts() {
        attributes.put("force_unmount", "1");
        for (String type : Mounts.CLUSTER_TYPES) {
            disk.rewrite(type);
            var start = agent("start");
            assertThat(start.status()).as(start.output()).isZero();
            assertThat(folder.resolve("calls")).content().containsPattern("mount -t " + type + " .*" + disk.name());
            assertThat(agent("stop").status()).isZero();
        }
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        gfs2  | ''                   | -o errors=panic
        gfs2  | noatime,nodebug      | -o errors=panic,noatime,nodebug
        gfs2  | acl,errors=withdraw  | -o acl,errors=withdraw
        gfs2  | debug                | -o debug
        ocfs2 | localflocks          | -o localflocks
        """)
    void gfs2PanicsOnErrorsUnlessTheUserChooses(String type, String options, String passed) {
        disk.rewrite(type);
        attributes.put("options", options);
        assertThat(agent("start").status()).isZero();
        assertThat(folder.resolve("calls")).content().startsWith("mount -t " + type + " " + passed + " /dev/");
    }

    /** The stand-in for mount ignores the options, as the kernel does beside an earlier mount. */
    @ParameterizedTest
    @CsvSource({"noatime, true", "errors=withdraw, false"})
    void aMountWithoutThePanicGetsAWarning(String options, boolean warned) {
        disk.rewrite("gfs2");
        attributes.put("options", options);
        for (String start : List.of(agent("start").output(), agent("start").output())) {
            assertThat(start.contains("mounted here without errors=panic")).as(start).isEqualTo(warned);
        }
    }

    @Test
    void waitsUntilALivingDlmdServesTheKernel() throws IOException {
        disk.rewrite("gfs2");
        node.sh("cd " + folder + "/run/cluster; cp dlmd.kernel later; sed -i '/^writer/s/$/0/' dlmd.kernel");
        assertThat(agent("start").output()).contains("GFS2 needs dlmd, which does not run");

        Files.createFile(folder.resolve("run/cluster/dlmd.pid"));
        node.program("sleep", "");
        assertThat(agent("start").output()).contains("has not set up the kernel's lock manager within 60 s");
        assertThat(folder.resolve("calls")).doesNotExist();

        node.program("sleep", "cd " + folder + "/run/cluster; mv later dlmd.kernel\n");
        assertThat(agent("start").status()).isZero();
    }

    @Test
    void tellsWhyDlmdDoesNotServeTheKernel() throws IOException {
        disk.rewrite("gfs2");
        attributes.put("fstype", "gfs2");
        node.program("modprobe", "");
        assertThat(agent("ready")).isEqualTo(new Outcome(0, ""));
        node.reportKernel(new KernelStatus("there is no module dlm; install it", List.of()));

        var start = agent("start");
        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).contains("there is no module dlm; install it").hasLineCount(1);
        assertThat(agent("ready").output()).startsWith("lacks lock manager for GFS2 (there is no module dlm");
        assertThat(agent("stop").status()).isZero();
        disk.rewrite("ocfs2");
        attributes.remove("fstype");
        assertThat(agent("start").status()).as("OCFS2 has its own").isZero();
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # lock table | options                  | the advice
          shop:files | ''                       | ''
          old:files  | ''                       | tunegfs2 -o locktable=shop:files
          shop2:web  | ''                       | tunegfs2 -o locktable=shop:web
          ''         | ''                       | tunegfs2 -o locktable=shop:NAME
          old:files  | acl,locktable=shop:files | ''
        """)
    void refusesTheLockTableOfAnotherCluster(String table, String options, String advice) {
        disk.rewrite("gfs2; put 65696 '" + table + "'");
        node.sh("cd " + folder + "; mkdir -p sys/kernel/config/dlm/cluster; cd sys/kernel/config/dlm/cluster;"
                + " echo shop > cluster_name");
        attributes.put("options", options);
        var start = agent("start");
        assertThat(start.status()).as(start.output()).isEqualTo(advice.isEmpty() ? 0 : 1);
        assertThat(start.output()).contains(advice);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        unknown filesystem type 'gfs2'.                    | has no module gfs2
        mount(2) system call failed: Too many users.       | gfs2_jadd -j 1
        mount(2) system call failed: File exists.          | another file system on this node has the lock table
        mount(2) system call failed: Connection timed out. | dlm_controld.log
        """)
    void explainsAMountThatFails(String complaint, String advice) throws IOException {
        disk.rewrite("gfs2");
        node.program("mount", "echo \"mount: /data: " + complaint + "\" >&2; exit 32\n");
        var start = agent("start");
        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).containsSubsequence(complaint, "<err>", advice);
    }

    /** Releases up to 0.3.0 mounted it, and left it mounted on each node that the service had run on. */
    @Test
    void failsAndUnmountsALocalFileSystemThatIsMountedAlready() {
        node.sh("mkdir " + folder + "/data; mount " + disk.name() + " " + folder + "/data");
        assertThat(agent("status").status()).isEqualTo(1);
        assertThat(agent("start").status()).isEqualTo(1);
        assertThat(agent("stop").status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(folder.toString());
    }

    @Test
    void adoptsAClusterFileSystemAndThenLeavesItsDeviceAlone() throws IOException {
        disk.rewrite("gfs2");
        node.sh("mkdir " + folder + "/data; mount -t tmpfs " + disk.name() + " " + folder + "/data");
        assertThat(agent("stop").status()).isZero();
        node.program("blkid", "exit 2\n");
        assertThat(agent("status")).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void unmountsAClusterFileSystemOnlyIfForcedAndUnused() {
        disk.rewrite("gfs2");
        assertThat(agent("start").status()).isZero();
        assertThat(agent("start").status()).isZero();
        assertThat(agent("status")).isEqualTo(new Outcome(0, ""));
        assertThat(agent("stop").status()).isZero();
        assertThat(agent("status").status()).as("force_unmount is not set").isZero();
        attributes.put("force_unmount", "1");
        assertThat(node.agent("clusterfs", "stop", attributes, "OCF_RESKEY_RGMANAGER_meta_refcnt", "1").status())
                .isZero();
        assertThat(agent("status").status()).as("another service uses it").isZero();
        assertThat(agent("stop").status()).isZero();
        assertThat(agent("status").status()).isEqualTo(7);
    }

    private Outcome agent(String action) {
        return node.agent("clusterfs", action, attributes);
    }
}
