package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.scripts.Program.Outcome;

/**
 * The volume agent over a stand-in for lvm with the group vg, its volumes a and b, and their tags as files. The
 * stand-in also keeps the kernel's list of mapped devices.
 */
@Tag("system")
class LvmAgentTest {
    private static final String LVM = """
            cd "$QUORATE_ROOT/lvm" || exit 5
            [ ! -e broken ] || exit 5
            [ $1 != dumpconfig ] || exec grep "^${2#*/}=" lvm.conf
            case $* in *autoactivation*) [ ! -e old ] || exit 3 ;; esac
            what=$(for what in "$@"; do :; done; echo "$what")
            case $what in vg) volumes='a b' tags=tags.vg ;; vg/a) volumes=a tags=tags.a ;; *) exit 5 ;; esac
            case $1:$4 in
                vgs:vg_name | lvs:lv_name) echo "  ${what#vg/}" ;;
                vgs:vg_tags | lvs:lv_tags) echo "  $(cat $tags)" ;;
                *:*_autoactivation) [ -e manual ] && echo "  0" || echo "  1" ;;
                vgs:vg_uuid) cat uuid 2> /dev/null ;;
                vgs:pv_name) [ -e reserved ] && [ $5 != --foreign ] || cat disks 2> /dev/null ;;
                vgs:vg_attr) echo "  $(cat attributes) " ;;
                lvs:lv_active,lv_attr)
                    for v in $volumes; do [ -e active.$v ] && echo "  active  -wi-a-----" || echo "  -wi-------"; done
                    [ ! -e pool ] || echo "  active  twi-aotz--"
                    [ ! -e snapshot ] || echo "          Vwi---tz-k" ;;
                *change:*)
                    echo "$*" >> calls
                    case "$*" in
                        *--deltag*) [ ! -e sealed ] || exit 5; sed -i "s/\\(^\\|,\\)$3//;s/^,//" $tags ;;
                        *--addtag*) t=$(cat $tags); echo "${t:+$t,}$3" > $tags ;;
                        *'--setautoactivation n'*) : > manual ;;
                        *'-a n'*)
                            [ ! -e busy ] || exit 5
                            for v in $volumes; do rm -rf active.$v /sys/block/dm-$v; done ;;
                        *'-a y'*)
                            for v in $volumes; do
                                : > active.$v; mkdir -p /sys/block/dm-$v/dm
                                echo vg-$v > /sys/block/dm-$v/dm/name; echo LVM-$v > /sys/block/dm-$v/dm/uuid
                            done ;;
                    esac ;;
            esac
            exit 0
            """;

    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        node = new Installed(folder);
        node.program("lvm", LVM);
        node.sh("mkdir " + folder + "/lvm; cd " + folder + "/lvm; echo other > tags.vg; echo > tags.a; "
                + "echo wz--n- > attributes; mount -t tmpfs block /sys/block");
    }

    @AfterEach
    void remove() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"'',tags.vg", "a,tags.a"})
    void activatesAndTagsForTheNode(String volume, String tags) {
        assertThat(lvm("status", volume).status()).isEqualTo(7);
        assertThat(lvm("start", volume).status()).isZero();
        assertThat(lvm("start", volume).status()).isZero();
        assertThat(folder.resolve("lvm/" + tags)).hasContent("node1");
        assertThat(lvm("status", volume)).isEqualTo(new Outcome(0, ""));
        assertThat(lvm("stop", volume).status()).isZero();
        assertThat(folder.resolve("lvm/" + tags)).content().isBlank();
        assertThat(folder.resolve("lvm/active.a")).doesNotExist();
        assertThat(lvm("stop", volume).status()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"stored, 0", "other, 1"})
    void startsAndStopsOnlyTheStoredGroup(String uuid, int status) {
        node.sh("cd " + folder + "/lvm; echo " + uuid + " > uuid");
        String[] stored = {"QUORATE_NODE", "node1", "QUORATE_STORED_IDENTITY", "vg=stored"};

        var start = node.agent("lvm", "start", Map.of("vg_name", "vg"), stored);
        assertThat(start.status()).as(start.output()).isEqualTo(status);
        assertThat(start.output().contains("run quorate service accept-disk")).isEqualTo(status == 1);

        node.sh("cd " + folder + "/lvm; touch active.a active.b");
        assertThat(node.agent("lvm", "stop", Map.of("vg_name", "vg"), stored).status()).isZero();
        assertThat(folder.resolve("lvm/active.a").toFile().exists()).as("the node's own group").isEqualTo(status == 1);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # after vgchange -ay                      | probe
          rm -r active.* /sys/block/*             | 7
          true                                    | 7
          touch manual                            | 160
          touch old                               | 160
          sed -i s/-wi-a-/-wi-ao/ ../usr/sbin/lvm | 160
          touch broken                            | 160
          touch pool                              | 7
          echo node1 > tags.vg                    | 0
          echo node1 > tags.vg; rm active.b       | 160
        """)
    void probesWithoutAChange(String state, int status) {
        node.sh("cd " + folder + "/lvm; QUORATE_ROOT=.. ../usr/sbin/lvm vgchange -a y vg; rm calls; " + state);
        var probe = lvm("probe", "");
        assertThat(probe.status()).isEqualTo(status);
        assertThat(probe.finding()).hasLineCount(status == 7 ? 0 : 1);
        assertThat(folder.resolve("lvm/calls")).doesNotExist();
        assertThat(folder.resolve("run")).doesNotExist();
    }

    @Test
    void takesTheIdentityFromTheKernelIfLvmFails() {
        lvm("start", "");
        node.sh("touch " + folder + "/lvm/broken; echo LVM-" + "g".repeat(32) + "v".repeat(32)
                + " > /sys/block/dm-a/dm/uuid");
        assertThat(lvm("probe", "").identity().text()).isEqualTo("vg=" + "g".repeat(32));
    }

    @Test
    void identifiesARealGroupByItsDiskAndItsUuid() throws IOException {
        node.needs("lvm");
        try (var disk = node.loopDevice()) {
            var lvm = realLvm(disk, "");
            var create = lvm + "vgcreate -y -s 64k --metadatasize 128k vg " + disk.name();
            node.sh(create);
            assertThat(lvm("probe", "")).as("a regular probe").isEqualTo(new Outcome(7, ""));
            var first = node.agent("lvm", "probe", Map.of("vg_name", "vg"), "QUORATE_IDENTIFY", "1").identity();
            assertThat(first.text()).endsWith(" vg=" + node.sh(lvm + "vgs --noheadings -o vg_uuid vg 2> /dev/null")
                    .strip().replace("-", ""));
            node.sh(lvm + "vgremove vg; " + create);
            var second = node.agent("lvm", "probe", Map.of("vg_name", "vg"), "QUORATE_IDENTIFY", "1").identity();
            assertThat(second).isNotEqualTo(first);
            assertThat(second.compare(first)).isEqualTo(Match.SAME);
        }
    }

    @Test
    void namesTheSystemIdThatHidesTheGroup() throws IOException {
        node.needs("lvm");
        try (var disk = node.loopDevice()) {
            var lvm = realLvm(disk, "system_id_source = \"uname\"");
            node.sh(lvm + "vgcreate -y -s 64k --metadatasize 128k vg " + disk.name());
            assertThat(lvm("ready", "a").output()).isEqualTo("lacks logical volume a in vg\n");
            node.sh(lvm + "vgchange -y --systemid node2 vg");
            for (var action : new String[] {"ready", "start"}) {
                assertThat(lvm(action, "").output()).contains("system ID node2", "vgchange --systemid '' vg");
            }
            node.sh(lvm + "vgchange -y --config 'local/extra_system_ids=[\"node2\"]' --systemid '' vg");
            assertThat(lvm("ready", "")).isEqualTo(new Outcome(0, ""));
        }
    }

    @Test
    void activatesOnlyTaggedVolumes() {
        lvm("start", "");
        assertThat(folder.resolve("lvm/calls")).hasContent("""
                vgchange --setautoactivation n vg
                vgchange --deltag other vg
                vgchange --addtag node1 vg
                vgchange --config activation { volume_list = [ "@node1" ] } -a y vg
                """);
    }

    @Test
    void activeUnderAnothersTagIsAFailure() throws IOException {
        lvm("start", "");
        Files.writeString(folder.resolve("lvm/tags.vg"), "node2\n");
        var outcome = lvm("status", "");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("node2");
    }

    @Test
    void failsIfOneVolumeIsInactive() throws IOException {
        lvm("start", "");
        Files.delete(folder.resolve("lvm/active.b"));
        assertThat(lvm("status", "").status()).isEqualTo(7);
    }

    /** LVM leaves thin snapshots out when it activates their group. */
    @Test
    void aSnapshotThatIsMadeWhileItRunsIsNoFailure() throws IOException {
        lvm("start", "");
        Files.writeString(folder.resolve("lvm/snapshot"), "");
        assertThat(lvm("status", "")).isEqualTo(new Outcome(0, ""));
        assertThat(lvm("start", "").status()).isZero();
        assertThat(lvm("stop", "").status()).isZero();
    }

    @Test
    void stopFailsWhileAVolumeIsActive() throws IOException {
        lvm("start", "");
        Files.writeString(folder.resolve("lvm/busy"), "");
        assertThat(lvm("stop", "").status()).isEqualTo(1);
        assertThat(folder.resolve("lvm/tags.vg")).as("it stays ours").hasContent("node1");
    }

    @Test
    void aStopDoesNotEndWhileAProgramHasADiskOpen() throws IOException {
        try (var disk = node.loopDevice()) {
            lvm("start", "");
            var pid = holdOpen(disk);

            var gentle = lvm("stop", "");
            assertThat(gentle.status()).isEqualTo(1);
            assertThat(gentle.output()).contains("a disk of vg is still open in process " + pid + " (root, dd)");
            assertThat(folder.resolve("lvm/tags.vg")).hasContent("node1");

            assertThat(stopOrFence().status()).isZero();
            assertThat(lvm("probe", "").status()).isEqualTo(7);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a standby, false, :", "a pause, true, rm -r active.* /sys/block/*",
        "a standby with another system ID, false, touch reserved"})
    void aStopLeavesAProgramThatAProbeFinds(String occasion, boolean started, String state) throws IOException {
        try (var disk = node.loopDevice()) {
            if (started) {
                lvm("start", "");
            }
            node.sh("cd " + folder + "/lvm; " + state);
            var pid = holdOpen(disk);
            assertThat(lvm("probe", "").status()).isEqualTo(160);

            assertThat(stopOrFence().status()).isZero();

            assertThat(lvm("probe", "").status()).isEqualTo(160);
            node.sh("kill " + pid);
        }
    }

    private Outcome stopOrFence() {
        return node.agent("lvm", "stop", Map.of("vg_name", "vg"), "QUORATE_NODE", "node1",
                "QUORATE_STOP_OR_FENCE", "1");
    }

    /** Makes a disk the group's, and returns the id of a program that has it open. */
    private String holdOpen(LoopDevice disk) {
        node.sh("echo " + disk.name() + " > " + folder + "/lvm/disks; cp /bin/sleep " + folder + "/dd");
        return node.sh(folder + "/dd 99 < " + disk.name() + " > /dev/null 2>&1 &"
                + " until grep -qx dd /proc/$!/comm; do sleep 0.01; done; echo $!").strip();
    }

    @Test
    void selfFencesIfDeactivationFails() throws IOException {
        node.program("reboot", "echo \"$@\" >> \"$QUORATE_ROOT/reboots\"\n");
        var attributes = Map.of("vg_name", "vg", "self_fence", "yes");
        lvm("start", "");
        Files.writeString(folder.resolve("lvm/busy"), "");
        lvm("stop", "");
        assertThat(folder.resolve("reboots")).as("nobody told it to").doesNotExist();
        assertThat(node.agent("lvm", "stop", attributes, "QUORATE_NODE", "node1").status()).isEqualTo(1);
        assertThat(folder.resolve("reboots")).hasContent("-f -n");
        Files.delete(folder.resolve("lvm/busy"));
        assertThat(node.agent("lvm", "stop", attributes, "QUORATE_NODE", "node1").status()).isZero();
        assertThat(folder.resolve("reboots")).as("it could").hasContent("-f -n");
    }

    @Test
    void selfFencesIfTheTagCannotBeRemoved() throws IOException {
        node.program("reboot", "echo \"$@\" >> \"$QUORATE_ROOT/reboots\"\n");
        lvm("start", "");
        Files.writeString(folder.resolve("lvm/sealed"), "");
        var outcome = lvm("stop", "");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("vg is not active any more, but is still tagged for this node");
        assertThat(folder.resolve("reboots")).as("nobody told it to").doesNotExist();
        assertThat(node.agent("lvm", "stop", Map.of("vg_name", "vg", "self_fence", "1"), "QUORATE_NODE", "node1")
                .status()).isEqualTo(1);
        assertThat(folder.resolve("reboots")).hasContent("-f -n");
    }

    @Test
    void aGroupThatLacksADiskIsNotActivated() throws IOException {
        Files.writeString(folder.resolve("lvm/attributes"), "wz-pn-\n");
        assertThat(lvm("start", "").output()).contains("lacks a physical volume");
    }

    @Test
    void aGroupThatIsNotThereHasNothingToStop() throws IOException {
        Files.writeString(folder.resolve("lvm/broken"), "");
        assertThat(lvm("start", "").status()).isEqualTo(1);
        assertThat(lvm("stop", "").status()).isZero();
        assertThat(node.agent("lvm", "start", Map.of("vg_name", "-x")).status()).isEqualTo(2);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # what happens while it is active                      | volume | stop
          touch broken                                         | ''     | 1
          touch broken                                         | a      | 1
          touch broken; sed -i s/vg/new/ /sys/block/*/dm/name  | ''     | 1
          touch broken; rm -r ../run                           | ''     | 1
          touch broken; rm -r ../run                           | a      | 1
          rm active.*                                          | ''     | 1
          touch broken; rm -r /sys/block/*                     | ''     | 0
          touch broken; rm -r ../run; sed -i s/vg/vg--2/ /sys/block/*/dm/name | '' | 0
        """)
    void believesTheKernelWhenLvmDoesNotSeeTheVolumes(String damage, String volume, int stop) {
        assertThat(lvm("start", volume).status()).isZero();
        node.sh("cd " + folder + "/lvm; " + damage);
        assertThat(lvm("status", volume).status()).isEqualTo(stop == 0 ? 7 : 1);
        assertThat(lvm("stop", volume).status()).isEqualTo(stop);
    }

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # lvm.conf                           | volume | start
          ''                                 | ''     | 6
          volume_list=["root","@node1"]      | ''     | 0
          volume_list=["vg2"]                | ''     | 0
          volume_list=["root","vg"]          | a      | 6
          volume_list=["vg/b"]               | ''     | 6
          volume_list=["vg/a"]               | a      | 6
          volume_list=["vg/ab"]              | a      | 0
          auto_activation_volume_list=[]     | ''     | 0
          auto_activation_volume_list="vg"   | ''     | 6
        """)
    void anOldLvmMustExcludeTheGroupInItsConfiguration(String line, String volume, int start) throws IOException {
        Files.writeString(folder.resolve("lvm/old"), "");
        Files.writeString(folder.resolve("lvm/lvm.conf"), line + "\n");
        assertThat(lvm("start", volume).status()).isEqualTo(start);
        assertThat(Files.exists(folder.resolve("lvm/active.a"))).isEqualTo(start == 0);
        assertThat(lvm("stop", volume).status()).isZero();
    }

    @Test
    void deactivatesAGroupThatWasActivatedAtBoot() {
        var boot = "QUORATE_ROOT=" + folder + " " + folder + "/usr/sbin/lvm vgchange -a y vg; : > " + folder
                + "/lvm/calls";
        node.sh(boot);
        assertThat(lvm("stop", "").status()).isZero();
        assertThat(folder.resolve("lvm/calls")).as("the owner's metadata is left alone")
                .hasContent("vgchange -a n vg");
        node.sh(boot);
        assertThat(lvm("start", "").status()).isZero();
        assertThat(folder.resolve("lvm/calls")).content().containsSubsequence("-a n vg", "--addtag", "-a y vg");
    }

    @Test
    void aCheckTurnsAutoactivationOffAfterAnUpgrade() {
        lvm("start", "");
        node.sh("rm -r " + folder + "/run " + folder + "/lvm/manual");
        assertThat(lvm("status", "").status()).isZero();
        assertThat(folder.resolve("lvm/manual")).exists();
    }

    /** The real lvm sees one loop device and no other, and activates nothing: not every kernel has a device mapper. */
    @ParameterizedTest
    @CsvSource({"'', vg", "a, lv"})
    void turnsAutoactivationOffInRealMetadata(String volume, String kind) throws IOException {
        node.needs("lvm");
        try (var disk = node.loopDevice()) {
            var lvm = realLvm(disk, "");
            node.sh(lvm + "vgcreate -y -s 64k --metadatasize 128k vg " + disk.name()
                    + "; " + lvm + "lvcreate -an -Zn -l1 -n a vg");
            var flag = lvm + kind + "s --noheadings --binary -o " + kind + "_autoactivation vg 2> /dev/null";
            assertThat(node.sh(flag).strip()).isEqualTo("1");
            assertThat(lvm("start", volume).output()).contains("turned autoactivation");
            assertThat(node.sh(flag).strip()).isEqualTo("0");
            assertThat(lvm("start", volume).output()).doesNotContain("autoactivation").contains("cannot activate");
            assertThat(lvm("stop", volume).status()).isZero();
        }
    }

    /** The group is made on one node, and the devices file of this one is empty. */
    @Test
    void namesTheImportIfTheDevicesFileHidesTheGroup() throws IOException {
        node.needs("lvm");
        try (var disk = node.loopDevice()) {
            Files.writeString(folder.resolve("lvm/lvm.conf"), """
                    devices { global_filter = ["a|^%s$|", "r|.*|"] use_devicesfile = 1 hints = "none" }
                    global { activation = 0 locking_dir = "%s/lock" }
                    backup { backup = 0 archive = 0 }
                    """.formatted(disk.name(), folder));
            node.program("lvm", "LVM_SYSTEM_DIR=" + folder + "/lvm exec /sbin/lvm \"$@\"\n");
            var lvm = folder + "/usr/sbin/lvm ";
            node.sh("mount -t tmpfs run /run; install -D /dev/null " + folder + "/lvm/devices/system.devices");
            assertThat(lvm("ready", "")).isEqualTo(new Outcome(5, "lacks volume group vg\n"));
            node.sh(lvm + "vgcreate -y --devicesfile '' -s 64k --metadatasize 128k vg " + disk.name());
            assertThat(lvm("ready", "").output()).contains("run vgimportdevices vg");
            assertThat(lvm("start", "").output()).contains("run vgimportdevices vg");
            node.sh(lvm + "vgimportdevices vg");
            assertThat(lvm("ready", "")).isEqualTo(new Outcome(0, ""));
            assertThat(lvm("ready", "a")).isEqualTo(new Outcome(5, "lacks logical volume a in vg\n"));
        }
    }

    /** Replaces the stand-in by the real lvm, which sees only this disk. Returns the command. */
    private String realLvm(LoopDevice disk, String globalSetting) throws IOException {
        Files.writeString(folder.resolve("lvm/lvm.conf"), """
                devices { global_filter = ["a|^%s$|", "r|.*|"] use_devicesfile = 0 hints = "none" }
                global { activation = 0 locking_dir = "%s/lock" %s }
                backup { backup = 0 archive = 0 }
                """.formatted(disk.name(), folder, globalSetting));
        node.program("lvm", "LVM_SYSTEM_DIR=" + folder + "/lvm exec /sbin/lvm \"$@\"\n");
        node.sh("mount -t tmpfs run /run");
        return folder + "/usr/sbin/lvm ";
    }

    private Outcome lvm(String action, String volume) {
        var attributes = new HashMap<>(Map.of("vg_name", "vg"));
        if (!volume.isEmpty()) {
            attributes.put("lv_name", volume);
        }
        return node.agent("lvm", action, attributes, "QUORATE_NODE", "node1");
    }
}
