package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/**
 * The script {@code kernel-lockspaces}, in mount and process namespaces of its own. An ext4 stands in for GFS2, and its
 * lockspace is listed for as long as the kernel has that file system. Below another root, the script never reboots.
 */
@Tag("installed")
class KernelLockspacesScriptTest {
    private static final String NODE = """
            cd "$QUORATE_ROOT"
            mkdir -p usr/lib usr/sbin etc/cluster run/cluster var/log/cluster
            cp -R "$SOURCE/dist/src/main/tree/usr/lib/quorate" usr/lib
            cp -R "$SOURCE/etc/init.d" etc
            chmod +x etc/init.d/*
            touch calls
            steps="sh $PWD/usr/lib/quorate/kernel-lockspaces"
            program() {
                printf '#!/bin/sh\\ncd "$QUORATE_ROOT"\\n%s\\n' "$2" > usr/sbin/$1
                chmod +x usr/sbin/$1
            }
            await() { until "$@"; do sleep 0.02; done; }
            program logger ''
            mount_gfs2() {
                truncate -s 4M image && mkfs.ext4 -q image
                mkdir -p 'shared files' sys/fs/gfs2/c:files/lock_module
                mount -o loop image 'shared files'
                mountpoint -d 'shared files' > sys/fs/gfs2/c:files/id
                echo lock_dlm > sys/fs/gfs2/c:files/lock_module/proto_name
                echo kernel:files > run/cluster/dlmd.lockspaces
                superblock=/sys/fs/ext4/$(basename "$(findmnt -no SOURCE 'shared files')")
                { await test ! -e $superblock; rm run/cluster/dlmd.lockspaces; } &
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void stopUnmountsEveryCopyAndKillsOnlyItsUsers() throws Exception {
        assertThat(run("""
                mount_gfs2
                mkdir 'shared files/below' bound
                mount -t tmpfs none 'shared files/below'
                mount --bind 'shared files' bound
                sleep 600 & bystander=$!
                (cd bound; trap '' TERM; touch stubborn; exec sleep 600) &
                unshare --mount sh -c 'cd "shared files"; touch contained; exec sleep 600' &
                unshare --mount sh -c 'touch idle; exec sleep 600' & idle=$!
                await test -e bound/stubborn -a -e bound/contained -a -e idle
                $steps stop
                test ! -e $superblock
                kill $bystander $idle
                """)).containsSubsequence("SIGTERM", "SIGKILL").doesNotContain("reboot");
    }

    @Test
    void stopLeavesALocalGfs2AndStopsLvmWithoutForce() throws Exception {
        run("""
                mount_gfs2
                echo lock_nolock > sys/fs/gfs2/c:files/lock_module/proto_name
                printf '%s\\n' rgmanager kernel:lvm_global kernel:lvm_shop > run/cluster/dlmd.lockspaces
                program lvm 'echo lvm "$@" >> calls'
                program lvmlockctl 'echo lvmlockctl "$@" >> calls; sed -i /^kernel:/d run/cluster/dlmd.lockspaces'
                $steps stop
                mountpoint -q 'shared files'
                """);
        assertThat(calls()).isEqualTo("lvm vgchange -an shop\nlvmlockctl --stop-lockspaces\n");
    }

    @Test
    void aHangingUnmountRebootsTheNodeAndKeepsItsDaemons() throws Exception {
        assertThat(run("""
                mount_gfs2
                program umount 'touch hangs; exec /bin/sleep 600'
                program sleep '[ $1 = 60 ] || exec /bin/sleep $1; until [ -e hangs ]; do /bin/sleep 0.02; done'
                etc/init.d/cman stop && exit 1
                await grep 'reboot this node' var/log/cluster/cmand.log
                """)).contains("still in use after 60 s: files", "FAILED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cman", "fenced"})
    void theInitScriptsUnmountUnlessPausedServicesRun(String script) throws Exception {
        assertThat(run("""
                mount_gfs2
                touch run/cluster/rgmanager.paused
                etc/init.d/%1$s stop && exit 1
                mountpoint -q 'shared files'
                rm run/cluster/rgmanager.paused
                etc/init.d/%1$s stop
                test ! -e $superblock
                touch run/cluster/rgmanager.paused
                etc/init.d/%1$s stop
                """.formatted(script))).containsOnlyOnce("paused services would lose GFS2");
    }

    @Test
    void startRepeatsOnlyTheComplaintOfTheRunningDlmd() throws Exception {
        assertThat(run("""
                program dlmd 'echo $$ > run/cluster/dlmd.pid; /bin/sleep 600; exit'
                "$PWD/usr/sbin/dlmd" &
                await test -s run/cluster/dlmd.pid
                $steps start
                printf 'writer %s 1\ntrouble %s\n' 99999 outdated > run/cluster/dlmd.kernel
                $steps start
                printf 'writer %s 1\ntrouble %s\n' $(cat run/cluster/dlmd.pid) 'no module' > run/cluster/dlmd.kernel
                $steps start
                """)).isEqualTo("GFS2 and shared LVM cannot start: no module\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"1 poweroff.target start waiting, switched off", "'', reboots"})
    void aHangingUnmountEndsAsSystemdWasAsked(String jobs, String end) throws Exception {
        assertThat(run("""
                mount_gfs2
                mkdir -p run/systemd/system
                program systemctl 'echo %s'
                program umount 'touch hangs; exec /bin/sleep 600'
                program sleep '[ $1 = 60 ] || exec /bin/sleep $1; until [ -e hangs ]; do /bin/sleep 0.02; done'
                ! $steps stop
                """.formatted(jobs))).contains(end);
    }

    private String calls() throws IOException {
        return Files.readString(folder.resolve("calls"));
    }

    /** Runs commands that must succeed, and returns what they have printed. */
    private String run(String commands) throws IOException, InterruptedException {
        Needs.root();
        Needs.programs("fuser", "mkfs.ext4");
        var output = folder.resolve("said");
        var shell = new ProcessBuilder("unshare", "--mount-proc", "--pid", "--fork", "--kill-child", "sh", "-ec",
                NODE + commands).redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().put("QUORATE_ROOT", folder.toString());
        shell.environment().put("SOURCE", Build.HOME.toString());
        var process = shell.start();
        try {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).as("it ends").isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
