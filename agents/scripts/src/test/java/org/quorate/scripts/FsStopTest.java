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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.scripts.Program.Outcome;

/** The file system agent on real file systems: how it gets rid of those who hold one, and what it does if it cannot. */
@Tag("system")
class FsStopTest {
    @TempDir
    private Path folder;
    private Namespace node;
    private LoopDevice device;

    private void mount(String type) throws IOException {
        node = Namespace.open();
        device = LoopDevice.make(node, folder, type);
        Files.createDirectories(folder.resolve("usr/sbin"));
        var reboot = Files.writeString(folder.resolve("usr/sbin/reboot"), "#!/bin/sh\necho \"$@\" >> " + folder
                + "/reboots\n");
        Files.setPosixFilePermissions(reboot, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(agent("start", "OCF_RESKEY_fstype", type).status()).isZero();
    }

    @AfterEach
    void detach() {
        if (device != null) {
            device.close();
        }
        if (node != null) {
            node.close();
        }
    }

    @ParameterizedTest(name = "{0}, {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # type | who holds it                             | because
          ext4 | cd %1$s; trap "" TERM; while :; do sleep 1; done | it is where a process stands that does not listen
          xfs  | exec tail -f %1$s/file                     | a file of it is open
          ext4 | cp /bin/sleep %1$s/me; exec %1$s/me 99   | a program of it runs
        """)
    void forceUnmountKillsUsers(String type, String holder, String because) throws IOException {
        mount(type);
        var pid = hold(holder);
        assertThat(agent("stop").status()).as(because).isEqualTo(1);
        assertThat(node.sh("kill -0 " + pid + " && echo lives")).contains("lives");
        var outcome = agent("stop", "OCF_RESKEY_force_unmount", "yes", "OCF_RESKEY_self_fence", "yes");
        assertThat(outcome.status()).as(outcome.output()).isZero();
        assertThat(outcome.output()).contains("which uses " + folder + "/data");
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device.name());
        assertThat(folder.resolve("reboots")).doesNotExist();
    }

    /** A machine without psmisc: the agent looks through the processes by itself. */
    @ParameterizedTest
    @ValueSource(strings = {"cd %1$s; exec sleep 99", "exec tail -f %1$s/file",
        "cp /bin/sleep %1$s/me; exec %1$s/me 99"})
    void findsUsersWithoutFuser(String holder) throws IOException {
        mount("ext4");
        node.sh("! command -v fuser > /dev/null || mount --bind /dev/null $(readlink -f $(command -v fuser))");
        var pid = hold(holder);
        assertThat(agent("stop", "OCF_RESKEY_force_unmount", "1").output())
                .contains("sending SIGTERM to process " + pid);
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(device.name());
    }

    /** As a container has it that was given the folder, and as it is after {@code umount -l}. */
    @ParameterizedTest
    @CsvSource({"unshare -m --propagation private, :", "env, umount -l"})
    void hiddenUsersAlsoBlockTheStop(String holder, String detach) throws IOException {
        assumeTrue(Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().equals("pid:[4026531836]"),
                "a container cannot tell what the kernel does for others");
        mount("ext4");
        var pid = hold("cd %1$s; exec " + holder + " sleep 99");
        node.sh("until [ \"$(cat /proc/" + pid + "/comm)\" = sleep ]; do sleep 0.01; done; " + detach + " " + folder
                + "/data");
        var outcome = agent("stop");
        assertThat(outcome.status()).as("nothing is mounted any more, and it is in use").isEqualTo(1);
        assertThat(outcome.output()).contains("not mounted here, but still in use by " + pid + " (root, sleep)");
        assertThat(agent("stop", "OCF_RESKEY_force_unmount", "1").status()).isZero();
        assertThat(agent("stop")).isEqualTo(new Outcome(0, ""));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # why it would fence    | who holds it | because
          OCF_RESKEY_self_fence | cd %1$s; exec sleep 99 | a shell stands in it
          QUORATE_STOP_OR_FENCE | mount -m -t tmpfs a %1$s/sub; cd %1$s/sub; exec sleep 99 | it is in a mount below
          QUORATE_STOP_OR_FENCE | exec 3< %1$s/file; unshare -m sleep 99 3<&- & wait | a namespace has only the mount
          QUORATE_STOP_OR_FENCE | (while :; do (cd %1$s && exec sleep 99) & sleep 0.05; done) & \
        cd %1$s; exec sleep 99 | new users keep coming
        """)
    void endsTheUsersWhereAFailedStopWouldFence(String variable, String holder, String because) throws IOException {
        mount("ext4");
        var pid = hold(holder);
        node.sh("until pgrep --ns $$ --nslist net -x sleep; do sleep 0.01; done");

        var outcome = agent("stop", variable, "1");

        assertThat(outcome.status()).as("%s%n%s", because, outcome.output()).isZero();
        assertThat(outcome.output()).contains("sending SIGTERM to process " + pid + " (root, ");
        assertThat(Path.of("/sys/fs/ext4").resolve(Path.of(device.name()).getFileName())).doesNotExist();
        assertThat(folder.resolve("reboots")).doesNotExist();
    }

    /** The holder is a daemon of the cluster, which is never killed. */
    @Test
    void rebootsOnlyWithSelfFenceAfterAFailedUnmount() throws IOException {
        mount("ext4");
        var pid = hold("cd %1$s; exec sleep 99");
        Files.writeString(folder.resolve("run/cluster/dlmd.pid"), pid + "\n");
        var outcome = agent("stop");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("in use by " + pid + " (root, sleep)");
        assertThat(folder.resolve("reboots")).as("nobody told it to").doesNotExist();
        assertThat(agent("stop", "OCF_RESKEY_self_fence", "1").status()).isEqualTo(1);
        assertThat(folder.resolve("reboots")).hasContent("-f -n");
        node.sh("kill " + pid + "; while kill -0 " + pid + " 2> /dev/null && ! grep -q ') Z' /proc/" + pid
                + "/stat; do sleep 0.01; done");
        assertThat(agent("stop", "OCF_RESKEY_self_fence", "1").status()).isZero();
        assertThat(folder.resolve("reboots")).as("it could unmount").hasContent("-f -n");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void locksOfNfsClientsAreDroppedWhenTheyHoldIt(String nfslock, boolean dropped) throws IOException {
        mount("ext4");
        node.sh("mount -t tmpfs none /proc/fs; mkdir /proc/fs/nfsd; touch /proc/fs/nfsd/unlock_filesystem");
        hold("cd %1$s; exec sleep 99");
        assertThat(agent("stop", "OCF_RESKEY_force_unmount", "1", "OCF_RESKEY_nfslock", nfslock).status()).isZero();
        assertThat(node.sh("cat /proc/fs/nfsd/unlock_filesystem").contains(folder + "/data")).isEqualTo(dropped);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "0, 1, false", "1, 0, false"})
    void restartsTheNfsServerOnlyWithForceUnmount(String nfsrestart, String force, boolean restarted)
            throws IOException {
        var script = Path.of("/etc/init.d/nfs-kernel-server");
        assumeTrue(Files.isExecutable(script) && !Files.exists(Path.of("/run/systemd/system")),
                "needs nfs-kernel-server, and no systemd");
        mount("ext4");
        var calls = Files.writeString(folder.resolve("calls"), "");
        var server = Files.writeString(folder.resolve("nfs"), "#!/bin/sh\necho \"$@\" >> " + calls + "\n");
        Files.setPosixFilePermissions(server, PosixFilePermissions.fromString("rwxr-xr-x"));
        node.sh("mount --bind " + server + " " + script);
        hold("cd %1$s; exec sleep 99");
        agent("stop", "OCF_RESKEY_force_unmount", force, "OCF_RESKEY_nfsrestart", nfsrestart);
        assertThat(calls).hasContent(restarted ? "restart\n" : "");
    }

    @Test
    void withoutAJournalAndOnDemandItIsCheckedBeforeItIsMounted() throws IOException {
        mount("ext4");
        assertThat(agent("stop").status()).isZero();
        node.sh("debugfs -w -R 'ssv state 0' " + device.name() + " 2> /dev/null");
        assertThat(agent("start", "OCF_RESKEY_force_fsck", "1", "OCF_RESKEY_fstype", "ext4").output())
                .contains("mounted");
        assertThat(agent("stop").status()).isZero();
        node.sh("debugfs -w -R 'clri <2>' " + device.name() + " 2> /dev/null; debugfs -w -R 'ssv state 0' "
                + device.name() + " 2> /dev/null");
        var outcome = agent("start", "OCF_RESKEY_force_fsck", "1");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("fsck failed with exit status", "not mounting it");
    }

    @Test
    void xfsIsMountedCheckedAndUnmounted() throws IOException {
        mount("xfs");
        for (var level : List.of("0", "10", "20")) {
            assertThat(agent("status", "OCF_CHECK_LEVEL", level)).isEqualTo(new Outcome(0, ""));
        }
        assertThat(agent("stop").status()).isZero();
        assertThat(agent("status").status()).isEqualTo(7);
        assertThat(agent("start", "OCF_RESKEY_force_fsck", "1").status()).as("its type is found out").isZero();
        assertThat(agent("stop").status()).isZero();
    }

    /** Starts what holds the file system, and waits until it does. */
    private String hold(String line) {
        var data = folder + "/data";
        var pid = folder + "/holder";
        node.sh("tries=0; touch " + data + "/file; setsid sh -c '" + line.formatted(data).replace("'", "'\\''")
                + "' < /dev/null > /dev/null 2>&1 & echo $! > " + pid + "; until find /proc/$!/cwd /proc/$!/exe "
                + "/proc/$!/fd -lname '" + data + "*' | grep -q .; do tries=$((tries + 1)); [ $tries -lt 500 ];"
                + "sleep 0.01; done");
        return node.sh("cat " + pid).strip();
    }

    private Outcome agent(String action, String... more) {
        var environment = new HashMap<>(Map.of("QUORATE_ROOT", folder.toString(), "OCF_RESKEY_name", "data",
                "OCF_RESKEY_device", device.name(), "OCF_RESKEY_mountpoint", folder + "/data"));
        for (int at = 0; at < more.length; at += 2) {
            environment.put(more[at], more[at + 1]);
        }
        return node.run(environment, List.of(Program.agent("fs"), action));
    }
}
