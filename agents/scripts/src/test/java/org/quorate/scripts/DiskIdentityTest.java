package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.scripts.Program.Outcome;

/** The identity that the probe of {@code fs} gives a disk: real loop devices, and other disks in an imitated sysfs. */
@Tag("system")
class DiskIdentityTest {
    /** Each function describes the device with the number $1. */
    private static final String SYSFS = """
            mount -t tmpfs block /sys/dev/block; cd /sys/dev/block
            put() { mkdir -p ${1%/*}; echo $2 > $1; }
            scsi() { put $1/device/wwid $2; }
            partition() { scsi disk $2; put disk/part/partition $3; ln -s disk/part $1; }
            multipath() { put $1/dm/uuid mpath-3; scsi $1/slaves/sda $2; }
            kpartx() { put $1/dm/uuid part$3-mpath-3; multipath $1/slaves/dm-0 $2; }
            lv() { put $1/dm/uuid LVM-$(printf %032d%032d $2 $3); put $1/dm/name $4; }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        ln image second                            | SAME
        ln image second; mkfs.ext4 -qF $d          | SAME
        cp image second                            | OTHER
        truncate -s 4M second; mkfs.ext4 -q second | OTHER
        """)
    void comparesLoopDevicesByTheirFiles(String making, Match match) throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            var first = probe(node, disk.name()).identity();
            var second = node.sh("cd " + folder + "; d=" + disk.name() + "; " + making + "; losetup -f --show second")
                    .strip();
            try {
                assertThat(first.compare(probe(node, second).identity())).isEqualTo(match);
            } finally {
                node.sh("losetup -d " + second);
            }
        }
    }

    @ParameterizedTest(name = "{0} and {1}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        # one node              | another               | its UUID | match
          scsi $n naa.61        | multipath $n naa.61   | new      | SAME
          scsi $n naa.61        | scsi $n naa.62        | equal    | OTHER
          partition $n naa.61 2 | kpartx $n naa.61 2    | new      | SAME
          partition $n naa.61 1 | kpartx $n naa.61 2    | equal    | OTHER
          scsi $n naa.61        | put $n/wwid eui.61    | equal    | SAME
          scsi $n naa.61        | true                  | equal    | SAME
          scsi $n t10.QEMU      | scsi $n t10.QEMU      | new      | OTHER
          scsi $n naa.31        | scsi $n naa.31        | new      | OTHER
          lv $n 1 1 vg-a        | lv $n 1 1 vg-renamed  | new      | SAME
          lv $n 1 1 vg-a        | lv $n 1 2 vg-a        | new      | SAME
          lv $n 1 1 vg-a        | lv $n 1 2 vg-snapshot | equal    | OTHER
          lv $n 1 1 vg-a        | lv $n 2 2 vg-a        | equal    | OTHER
        """)
    void comparesDisksBeforeFileSystems(String one, String other, String uuid, Match match) throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            var first = describedAs(node, disk, one);
            if (uuid.equals("new")) {
                node.sh("mkfs.ext4 -qF " + disk.name());
            }
            assertThat(first.compare(describedAs(node, disk, other))).isEqualTo(match);
        }
    }

    @Test
    void identifiesAMountedDiskWhoseNameHasGone() throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            var before = probe(node, disk.name()).identity();
            node.sh("cd " + folder + "; ln -s " + disk.name() + " alias; mount -cm $PWD/alias data; rm alias");
            var probe = probe(node, folder + "/alias");
            assertThat(probe.finding()).contains("is gone");
            assertThat(probe.identity().compare(before)).isEqualTo(Match.SAME);
        }
    }

    @ParameterizedTest(name = "{0}, configured as {1}: {2}")
    @CsvSource({"ln, /dev/absent, 160", "cp, /dev/absent, 7", "cp, shared, 7"})
    void findsTheOwnersDiskUnderAnotherName(String making, String name, int status) throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            var owners = probe(node, disk.name()).identity();
            var other = node.sh("cd " + folder + "; " + making + " image second; losetup -f --show second").strip();
            try {
                node.sh("mount -m " + other + " " + folder + "/data");
                var probe = node.agent("fs", "probe", Map.of("device", name.replace("shared", disk.name()),
                        "mountpoint", "/data"), "QUORATE_OWNER_IDENTITY", owners.text());

                assertThat(probe.status()).as(probe.output()).isEqualTo(status);
                assertThat(probe.identity().compare(owners)).isEqualTo(status == 7 ? Match.UNKNOWN : Match.SAME);
            } finally {
                node.sh("losetup -d " + other + "; umount " + other);
            }
        }
    }

    @Test
    void findsADiskThatBlkidsCacheHides() throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            node.program("findfs", "[ \"$BLKID_FILE\" = /dev/null ] && echo " + disk.name() + "\n");
            assertThat(probe(node, "LABEL=data").identity().isKnown()).isTrue();
        }
    }

    @Test
    void answersWithoutTheUuidOfADiskThatHangs() throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            node.program("blkid", "exec setsid sleep 1000\n");
            var probe = probe(node, disk.name());
            assertThat(probe.status()).isEqualTo(7);
            assertThat(probe.output()).matches("identity: file~\\S+\n");
        }
    }

    private static Identity describedAs(Installed node, LoopDevice disk, String description) {
        node.sh("n=$(stat -c %Hr:%Lr " + disk.name() + ")\n" + SYSFS + description);
        return probe(node, disk.name()).identity();
    }

    private static Outcome probe(Installed node, String device) {
        return node.agent("fs", "probe", Map.of("device", device, "mountpoint", "/data"), "QUORATE_IDENTIFY", "1");
    }
}
