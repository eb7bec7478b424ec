package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.rgmanager.agent.DiskList;
import org.quorate.scripts.Program.Outcome;
import org.quorate.system.Paths;

/** The agent {@code fs} on a node whose only disks are {@code /dev/sdb} and {@code /dev/sdc}, which change names. */
@Tag("system")
class StoredIdentityTest {
    @TempDir
    private Path folder;
    private Installed node;
    private LoopDevice ours;
    private String other;
    private String stored = "";

    @BeforeEach
    void storeTheFirstDisk() throws IOException {
        node = new Installed(folder);
        ours = node.loopDevice();
        other = node.sh("cd " + folder + "; truncate -s 4M other; mkfs.ext4 -q other; losetup -f --show other").strip();
        node.sh("cd " + folder + "; mkdir dev; mount -t tmpfs dev dev; cp -a /dev/null dev; cp -a " + ours.name()
                + " dev/sdb; cp -a " + other + " dev/sdc; mount --bind dev /dev");
        stored = agent("probe", "QUORATE_IDENTIFY", "1").identity().text();
    }

    @AfterEach
    void detach() {
        if (other != null) {
            node.sh("cd " + folder + "; umount -q data mail || :; umount -l /dev dev; losetup -d " + other);
            ours.close();
        }
        if (node != null) {
            node.close();
        }
    }

    private Outcome agent(String action, String... more) {
        var variables = new ArrayList<>(List.of("QUORATE_STORED_IDENTITY", stored));
        variables.addAll(List.of(more));
        return node.agent("fs", action, Map.of("device", "/dev/sdb", "mountpoint", folder + "/data", "force_fsck", "1",
                "force_unmount", "1"), variables.toArray(String[]::new));
    }

    private void swapNames() {
        node.sh("cd /dev; mv sdb was; mv sdc sdb; mv was sdc");
    }

    private String mountedOn(String place) {
        return node.sh("number=$(findmnt -nro MAJ:MIN " + folder + "/" + place + ") || exit 0;"
                + " basename $(cat /sys/dev/block/$number/loop/backing_file)").strip();
    }

    @Test
    void usesTheStoredDiskUnderAnotherName() {
        swapNames();
        node.sh("mount -m /dev/sdb " + folder + "/mail");
        assertThat(agent("probe").status()).as("the other disk is no copy").isEqualTo(7);

        assertThat(agent("start").output()).contains("the disk that is stored for /dev/sdb is /dev/sdc");
        assertThat(mountedOn("data")).isEqualTo("image");
        assertThat(agent("probe").status()).isZero();
        swapNames();
        assertThat(agent("status").status()).isZero();
        assertThat(agent("stop").status()).isZero();

        assertThat(mountedOn("data")).isEmpty();
        assertThat(mountedOn("mail")).isEqualTo("other");
    }

    @ParameterizedTest(name = "a clone: {0}")
    @ValueSource(booleans = {false, true})
    void refusesAnyOtherDiskBeforeItTouchesIt(boolean clone) throws IOException {
        node.sh((clone ? "dd if=/dev/sdb of=/dev/sdc conv=fsync; " : "") + "mv /dev/sdc /dev/sdb");
        node.program("fsck", ": > \"$QUORATE_ROOT/checked\"\n");

        var start = agent("start", "QUORATE_ACCEPT_COMMAND", "quorate service accept-disk web test");

        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).contains("/dev/sdb is another disk", "run quorate service accept-disk web test");
        assertThat(folder.resolve("checked")).doesNotExist();
        DiskList.in(new Paths(folder).runFolder()).write(Map.of("fs:/dev/sdb", stored));
        stored = "";
        assertThat(agent("ready").output()).startsWith("lacks disk that is stored for /dev/sdb");
    }

    /** A loop device whose file cannot be named has no more identity than a virtual disk without a WWID. */
    @Test
    void doesNotChooseBetweenClonesWithoutAWorldwideName() throws IOException {
        node.program("losetup", "exit 1\n");
        stored = stored.substring(stored.indexOf("uuid="));
        node.sh("dd if=/dev/sdb of=/dev/sdc conv=fsync");
        swapNames();
        DiskList.in(new Paths(folder).runFolder()).write(Map.of("fs:/dev/sdb", stored));

        assertThat(agent("start").output()).contains("/dev/sdb and /dev/sdc have the same UUID");
        assertThat(mountedOn("data")).isEmpty();
        assertThat(agent("ready").output()).startsWith("lacks way to tell /dev/sdb from /dev/sdc");

        node.sh("mkfs.ext4 -qF /dev/sdb");
        assertThat(agent("start").status()).isZero();
        assertThat(mountedOn("data")).isEqualTo("image");
    }

    @Test
    void namesTheCommandForAReplacementWithAnotherName() throws IOException {
        node.sh("rm /dev/sdb");
        DiskList.in(new Paths(folder).runFolder()).write(Map.of("fs:/dev/sdb", stored));

        assertThat(agent("start", "QUORATE_ACCEPT_COMMAND", "quorate service accept-disk web test").output())
                .contains("if it was replaced, run quorate service set web test device=NEW");
        assertThat(agent("ready").output()).contains("quorate service set");
    }

    @ParameterizedTest(name = "unmounted by hand: {0}")
    @ValueSource(booleans = {false, true})
    void aStopDoesNotEndWhileAProgramHasTheDiskOpen(boolean unmounted) {
        assertThat(agent("start").status()).isZero();
        node.sh(unmounted ? "umount " + folder + "/data" : ":");
        var pid = holdOpen("dd", "sdb");

        var gentle = node.agent("fs", "stop", Map.of("device", "/dev/sdb", "mountpoint", folder + "/data"));
        assertThat(gentle.status()).isEqualTo(1);
        assertThat(gentle.output()).contains("still open in process " + pid + " (root, dd)");

        assertThat(agent("stop").status()).isZero();
        assertThat(agent("probe").status()).isEqualTo(7);
    }

    @ParameterizedTest(name = "during a pause: {0}")
    @ValueSource(booleans = {false, true})
    void aStopLeavesAProgramToTheProbes(boolean paused) {
        if (paused) {
            assertThat(agent("start").status()).isZero();
            node.sh("umount " + folder + "/data");
        }
        holdOpen("fsck", "sdb");
        if (paused) {
            assertThat(agent("probe").status()).isEqualTo(160);
        }

        assertThat(agent("stop").status()).isZero();

        assertThat(agent("probe").status()).isEqualTo(160);
    }

    private String holdOpen(String program, String disk) {
        node.sh("cp /bin/sleep " + folder.resolve(program));
        return node.sh(folder + "/" + program + " 99 < /dev/" + disk + " > /dev/null 2>&1 &"
                + " until grep -qx " + program + " /proc/$!/comm; do sleep 0.01; done; echo $!").strip();
    }

    @Test
    void leavesTheNodesOwnDiskOnTheSameMountPoint() {
        node.sh("mv /dev/sdc /dev/sdb; mount -m /dev/sdb " + folder + "/data");

        assertThat(agent("status").status()).isEqualTo(7);
        assertThat(agent("stop", "QUORATE_PRECAUTION", "1").status()).isZero();

        assertThat(mountedOn("data")).isEqualTo("other");
    }

    @Test
    void theStopAfterARefusedFirstStartLeavesAnotherResourcesMount() {
        node.agent("fs", "start", Map.of("name", "mail", "device", "/dev/sdb", "mountpoint", folder + "/mail"));
        stored = "";

        assertThat(agent("stop").status()).isZero();

        assertThat(mountedOn("mail")).isEqualTo("image");
    }

    @ParameterizedTest(name = "{0} with {1}: {2}")
    @CsvSource({"dd, sdb, 160", "dd, sdc, 7", "multipathd, sdb, 7"})
    void aDiskThatAProgramKeepsOpenIsInUse(String program, String disk, int status) {
        var pid = holdOpen(program, disk);

        var probe = agent("probe");

        assertThat(probe.status()).as(probe.output()).isEqualTo(status);
        assertThat(probe.output().contains("is open in process " + pid + " (root, dd)")).isEqualTo(status == 160);
        assertThat(agent("start").status()).isEqualTo(status == 160 ? 1 : 0);
    }
}
