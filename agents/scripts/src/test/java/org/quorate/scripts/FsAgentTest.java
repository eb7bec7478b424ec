package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

/** The file system agent on a real file system in a file; its mounts are seen by nobody else. */
@Tag("system")
class FsAgentTest {
    private static final String LABEL = "quorate-test";

    @TempDir
    private Path folder;
    private Namespace node;
    private String device;

    @BeforeEach
    void makeAFileSystem() {
        assumeTrue(Namespace.isRoot(), "only root may attach a loop device");
        node = Namespace.open();
        var attached = node.run(Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"), List.of("sh", "-ec",
                "truncate -s 4M " + folder + "/image; mkfs.ext4 -q -L " + LABEL + " " + folder + "/image;"
                + "losetup --find --show " + folder + "/image"));
        assumeTrue(attached.status() == 0, "needs loop devices and mkfs.ext4: " + attached.output());
        device = attached.output().strip();
    }

    @AfterEach
    void detach() {
        if (device != null) {
            node.sh("umount " + folder + "/* 2> /dev/null || :; losetup --detach " + device);
        }
        if (node != null) {
            node.close();
        }
    }

    @Test
    void mountsChecksAndUnmounts() {
        assertThat(agent("status").status()).isEqualTo(7);
        assertThat(agent("start").status()).isZero();
        assertThat(agent("start").status()).as("a second start changes nothing").isZero();
        for (var level : List.of("0", "10", "20")) {
            assertThat(agent("status", "OCF_CHECK_LEVEL", level)).isEqualTo(new Outcome(0, ""));
        }
        assertThat(agent("stop").status()).isZero();
        assertThat(agent("stop")).as("a second stop changes nothing").isEqualTo(new Outcome(0, ""));
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device);
    }

    @Test
    void supportsLabelsAndSpacesInTheMountPoint() {
        var blank = folder + "/a b";
        for (var name : List.of(LABEL, "LABEL=" + LABEL)) {
            assertThat(agent("start", "OCF_RESKEY_device", name, "OCF_RESKEY_mountpoint", blank).status()).isZero();
            assertThat(agent("status", "OCF_RESKEY_device", name, "OCF_RESKEY_mountpoint", blank).status()).isZero();
            assertThat(agent("stop", "OCF_RESKEY_device", name, "OCF_RESKEY_mountpoint", blank).status()).isZero();
        }
        assertThat(agent("start", "OCF_RESKEY_device", "LABEL=none").status()).isEqualTo(1);
        assertThat(agent("stop", "OCF_RESKEY_device", "LABEL=none").status()).as("nothing to stop").isZero();
    }

    @Test
    void refusesToMountTwiceOrOverAnotherMount() {
        node.sh("mkdir " + folder + "/other && mount " + device + " " + folder + "/other");
        var outcome = agent("start");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("is mounted on " + folder + "/other already");
        assertThat(agent("stop").status()).as("it is still in use on this node").isEqualTo(1);

        node.sh("umount " + folder + "/other; mkdir " + folder + "/data; mount -t tmpfs taken " + folder + "/data");
        assertThat(agent("start").output()).contains("taken is mounted there");
        assertThat(agent("stop").status()).as("what is there is not ours").isZero();
    }

    @Test
    void leavesASystemDiskAlone() {
        node.sh("mount " + device + " /var/log");

        assertThat(agent("start").output()).contains(device + " holds /var/log of this node");
        assertThat(agent("start", "OCF_RESKEY_mountpoint", "/var/log/").status()).isEqualTo(161);
        assertThat(agent("status", "OCF_RESKEY_mountpoint", "/var/log").status()).isEqualTo(161);
        assertThat(agent("stop", "OCF_RESKEY_mountpoint", "/var/log").status()).isZero();
        assertThat(agent("stop", "OCF_RESKEY_force_unmount", "1").status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).contains(device + " /var/log ");
    }

    @Test
    void doesNotMountOnASystemDirectory() {
        var outcome = agent("start", "OCF_RESKEY_mountpoint", "/var/log");

        assertThat(outcome.status()).isOne();
        assertThat(outcome.output()).contains("/var/log is a system directory");
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device);
    }

    @Test
    void unmountsWhatAnEarlierReleaseHasMountedOnASystemDirectory() {
        node.sh("mount " + device + " /var/log; mkdir -p " + folder + "/run/cluster/agents;"
                + "awk '$5 == \"/var/log\" { entry = $1 \" \" $3 \" /log " + device + "\" }"
                + " END { print entry; print \"\" }' /proc/self/mountinfo > " + folder
                + "/run/cluster/agents/fs.sh:data.started");

        assertThat(agent("stop", "OCF_RESKEY_mountpoint", "/var/log").status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device);
    }

    @Test
    void readOnlyIsNotTriedForWriting() {
        assertThat(agent("start", "OCF_RESKEY_options", "ro,noatime", "OCF_RESKEY_force_fsck", "1").status()).isZero();
        assertThat(agent("status", "OCF_RESKEY_options", "ro,noatime", "OCF_CHECK_LEVEL", "20").status()).isZero();
        assertThat(agent("status", "OCF_CHECK_LEVEL", "20").output()).contains("cannot be written");
        assertThat(agent("status", "OCF_RESKEY_quick_status", "1", "OCF_CHECK_LEVEL", "20").status()).isZero();
    }

    /** Nothing would be better for a service that is started again, here or elsewhere. */
    @Test
    void aFileSystemThatIsFullIsNoFailure() {
        assertThat(agent("start").status()).isZero();
        node.sh("i=0; while touch " + folder + "/data/$i 2> /dev/null; do i=$((i + 1)); done");
        var outcome = agent("status", "OCF_CHECK_LEVEL", "20");
        assertThat(outcome.output()).contains("No space left on device");
        assertThat(outcome.status()).isZero();
    }

    @Test
    void foldersBehindALinkAreMade() {
        node.sh("mkdir " + folder + "/disk; ln -s disk " + folder + "/link");
        assertThat(agent("start", "OCF_RESKEY_mountpoint", folder + "/link/a/b").status()).isZero();
        assertThat(agent("stop", "OCF_RESKEY_mountpoint", folder + "/link/a/b").status()).isZero();
    }

    /** The kernel knows the options; that they count is the work of two programs, which stand-ins play here. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noatime           | ''
        usrquota          | quotaon -u, quotacheck -u, quotaon -u
        noatime,grpquota  | quotaon -g, quotacheck -g, quotaon -g
        usrquota,grpquota | quotaon -ug, quotacheck -ug, quotaon -ug
        """)
    void quotasAreCountedAndSwitchedOn(String options, String calls) throws IOException {
        var programs = Files.createDirectories(folder.resolve("root/usr/sbin"));
        var log = Files.writeString(folder.resolve("calls"), "");
        for (var name : List.of("quotaon", "quotacheck")) {
            var program = Files.writeString(programs.resolve(name), "#!/bin/sh\n[ \"$2\" = " + folder
                    + "/data ] || exit 9\necho " + name + " $1 >> " + log + "\ngrep -q quotacheck " + log + "\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        var outcome = agent("start", "OCF_RESKEY_options", options, "QUORATE_ROOT", folder + "/root");
        assertThat(outcome.status()).as(outcome.output()).isZero();
        assertThat(outcome.output()).doesNotContain("quotas could not");
        assertThat(String.join(", ", Files.readAllLines(log))).isEqualTo(calls);
    }

    @Test
    void busyMountNeedsForceUnmount() {
        agent("start");
        node.sh("cd " + folder + "/data; sleep 60 < /dev/null > /dev/null 2>&1 &");
        var outcome = agent("stop");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("still mounted", "busy");
        assertThat(agent("stop", "OCF_RESKEY_force_unmount", "1").status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device);
    }

    @Test
    void aPrecautionForcesOnlyWhatIsOnTheMountPoint() {
        String[] precaution = {"OCF_RESKEY_force_unmount", "1", "QUORATE_PRECAUTION", "1"};
        node.sh("cd " + folder + "; mkdir backup data; mount " + device + " backup");
        assertThat(agent("stop", precaution).status()).as("it is not stopped").isEqualTo(1);
        assertThat(node.sh("cat /proc/mounts")).contains(device + " " + folder + "/backup");

        node.sh("cd " + folder + "; umount backup; mount " + device + " data");
        assertThat(agent("stop", precaution).status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device);
    }

    private Outcome agent(String action, String... more) {
        var environment = new HashMap<>(Map.of("QUORATE_ROOT", folder.toString(), "OCF_RESKEY_name", "data",
                "OCF_RESKEY_device", device, "OCF_RESKEY_mountpoint", folder + "/data"));
        for (int at = 0; at < more.length; at += 2) {
            environment.put(more[at], more[at + 1]);
        }
        return node.run(environment, List.of(Program.agent("fs"), action));
    }
}
