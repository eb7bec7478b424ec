package org.quorate.systemtest.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;

/**
 * The arm64 packages on a one-node cluster, whose only Java is Debian's for arm64. qemu-user runs that Java and the C
 * programs, and translates their system calls; the shell and the kernel are this machine's.
 */
@Tag("installed")
@Tag("nightly")
@Tag("alone")
@Tag("part-arm64")
class Arm64Test {
    private static final String JAVA = "/usr/lib/jvm/java-25-openjdk-arm64/bin/java";
    private static final String NATIVE_CALLS = JAVA + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
            + " --enable-native-access=ALL-UNNAMED -cp '/opt:/usr/lib/quorate/*' " + NativeCalls.class.getName();
    /** {@code O_DIRECT | O_DSYNC | O_RDWR} of x86-64, to which qemu translates those of arm64. */
    private static final int DIRECT_WRITES = 040000 | 010000 | 02;

    @TempDir
    private static Path folder;
    private static Path root;
    private static Machines machines;

    @BeforeAll
    static void startNode() throws Exception {
        root = Arm64.root();
        Arm64.packages(folder.resolve("packages"));
        machines = Machines.bootDebian(folder, 1);
        // There is no binfmt_misc entry, which would be one for the whole host, so a script takes the place of java.
        host("""
                cp "$source"/dist/target/packages/*_all.deb packages
                (cd "$root" && cp -a --parents etc/java-25-openjdk usr/lib/*aarch64* usr/lib/jvm "$machine")
                cp "$(command -v qemu-aarch64-static)" "$machine/usr/bin"
                mv "$machine%1$s" "$machine%1$s.arm64"
                printf '#!/bin/sh\\nexec %2$s %1$s.arm64 "$@"\\n' > "$machine%1$s"
                chmod 755 "$machine%1$s"
                cd "$source/testing/system/target/test-classes"
                cp --parents %3$s.class "$machine/opt"
                """.formatted(JAVA, Arm64.QEMU, NativeCalls.class.getName().replace('.', '/')));
        machines.deliver(folder.resolve("packages"), machines.machine(1));
        // The machine's dpkg knows nothing of the copied files. Start-up caches would take many minutes.
        sh(Packages.NO_CACHES + """

                dpkg --add-architecture arm64
                dpkg --install --force-depends /usr/src/quorate/*.deb
                cp -R /usr/lib/quorate/training/disk/etc /
                echo '[ $1 != status ] || kill -0 $(cat /run/training.pid)' >> /etc/init.d/training
                mkdir /var/training
                truncate -s 1M /var/training/qdisk
                echo y | QUORATE_ROOT=/var/training mkqdisk -c /var/training/qdisk -l training
                /etc/init.d/cman start
                /etc/init.d/rgmanager start
                """);
    }

    @AfterAll
    static void close() throws Exception {
        if (machines != null) {
            try {
                machines.report(Build.HOME.resolve("testing/system/target/arm64-logs"));
            } finally {
                machines.close();
            }
        }
    }

    @Test
    void debian13InstallsThePackageWithItsOwnJava() {
        assertThat(host("""
                printf 'Dir "%s";\\nAPT::Architecture "arm64";\\nAPT::Architectures { "arm64"; };\\n' "$root" > apt.conf
                APT_CONFIG=apt.conf apt-get --simulate --no-install-recommends -o Dir::State::status=/dev/null \\
                    -o Dir::Cache="$PWD" install ./packages/*.deb
                """)).containsPattern("Inst openjdk-25-jre-headless .*arm64").containsPattern("Inst quorate .*arm64");
    }

    @Test
    void allFormatsHoldOnlyArm64CodeThatLoadsWith64KibPages() {
        assertThat(host("""
                mkdir deb rpm tar
                dpkg-deb --extract packages/*_arm64.deb deb
                cat packages/*.aarch64.rpm | rpm2archive - | tar -xz -C rpm
                tar -xf packages/*.aarch64.tar.gz -C tar
                for file in $(grep -rl GLIBC_2 deb rpm tar); do
                    echo $(readelf -hlW $file | awk '/Machine:|LOAD/ { print $NF }' | uniq)
                done
                """).lines()).hasSize(9).containsOnly("AArch64 0x10000");
        assertThat(host("rpm --dbpath $PWD/rpmdb -qp --queryformat '%{ARCH}' packages/*.rpm")).isEqualTo("aarch64");
    }

    @Test
    void constantsAreThoseOfTheCHeaders() throws Exception {
        Files.writeString(folder.resolve("java.h"), sh(NATIVE_CALLS + " constants"));

        assertThat(host("aarch64-linux-gnu-gcc -fsyntax-only -I. $source/testing/system/src/test/site/arm64/constants.c"
                + " 2>&1 || echo failed")).isEmpty();
    }

    @Test
    void commandsShowTheNode() {
        assertThat(sh("cman_tool nodes")).containsPattern("1 +M .*amcluster1");
        assertThat(sh("clustat")).contains("Member Status: Quorate", "service:training");
        assertThat(sh("quorate --version")).contains(Version.NUMBER);
        assertThat(sh("quorate config show")).contains("<cluster name=\"training\"");
    }

    @Test
    void cmandRaisesItsPriorityAndLocksItsMemory() {
        assertThat(sh("cat /var/log/cluster/cmand.log")).contains("locked in memory")
                .containsPattern("running with (real-time priority|nice -20)");
        assertThat(sh("grep VmLck /proc/$(cat /run/cluster/cmand.pid)/status")).containsPattern("[1-9]\\d+ kB");
    }

    @Test
    void qdiskdWritesPastThePageCache() {
        var flags = sh("""
                cd /proc/$(cat /run/cluster/qdiskd.pid)
                sed -n 's/^flags:\\s*//p' /dev/null $(find fd -lname /var/training/qdisk -printf 'fdinfo/%f ')
                """).lines().map(octal -> Integer.parseInt(octal, 8) & DIRECT_WRITES);

        assertThat(flags).contains(DIRECT_WRITES);
        machines.await("qdiskd reads its own block and becomes master", () ->
                sh("cat /var/training/qdisk.status || :").contains("Master Node ID: 1"));
    }

    @Test
    void rgmanagerWatchesTheServicesProcessAndRestartsIt() {
        String first = awaitWatchedProcess("");

        sh("kill " + first);

        assertThat(awaitWatchedProcess(first)).isNotEqualTo(first);
    }

    @Test
    void dlmLockHoldsALockOfDlmdWhichUsesEpoll() {
        String lock = Arm64.QEMU + " /usr/sbin/dlm_lock -n -E 42 test name ";

        assertThat(sh(lock + "sh -c '" + lock + "true; echo $?'; " + lock + "echo free")).isEqualTo("42\nfree\n");
        assertThat(sh("ls -l /proc/$(cat /run/cluster/dlmd.pid)/map_files")).contains("epoll_aarch_64");
    }

    /** Those of the library's own cases in which one node can play both. */
    @ParameterizedTest
    @ValueSource(strings = {"errors", "callbacks", "cancelling", "deadlock", "threads", "forked", "cancelled_thread",
        "implied_thread", "wrong_answer"})
    void libdlmPasses(String name) {
        host("""
                cd "$machine/opt"
                [ -e api ] || aarch64-linux-gnu-gcc -o api "$source/dlm/src/test/c/api.c" \\
                    -I"$machine/usr/include/quorate" "$machine/usr/lib/quorate/libdlm/libdlm.so.3"
                """);

        assertThat(sh(Arm64.QEMU + " -E LD_LIBRARY_PATH=/usr/lib/quorate/libdlm /opt/api " + name + " /"))
                .isEqualTo("passed\n");
    }

    @Test
    void pamSyslogSystemdAndTheChangeOfUserWork() {
        // The machine shares the host's /dev, so the log's socket gets a /dev of its own.
        assertThat(sh("""
                useradd operator1
                echo operator1:right | chpasswd
                unshare --mount sh -e <<'END'
                mount -t tmpfs dev /mnt
                cp -a /dev/null /dev/random /dev/urandom /mnt
                mount --bind /mnt /dev
                NOTIFY_SOCKET=/dev/log python3 -c '
                import socket, subprocess, sys
                with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as log:
                    log.bind("/dev/log")
                    subprocess.run(sys.argv[1:], check=True)
                    while not (line := log.recv(1000).decode()).startswith("READY"):
                        print(line)
                    print(line)
                ' %s calls
                END
                """.formatted(NATIVE_CALLS)))
                .contains("right password: ACCEPTED", "wrong password: REFUSED", "READY=1\nMAINPID=",
                        "Uid:\t4321\t4321", "Gid:\t8765\t8765")
                .containsPattern("<166>.* native-calls\\[\\d+]: 100% of a line");
    }

    /** Waits until rgmanager has a pidfd of the service's process, other than the former one, and returns its pid. */
    private static String awaitWatchedProcess(String former) {
        machines.await("rgmanager watches the service's process", () -> sh("""
                pid=$(cat /run/training.pid) && [ "$pid" != '%s' ] &&
                    grep -shx "Pid:.$pid" /proc/$(cat /run/cluster/rgmanager.pid)/fdinfo/* || :
                """.formatted(former)).startsWith("Pid"));
        return sh("cat /run/training.pid").strip();
    }

    private static String sh(String script) {
        return machines.sh(machines.machine(1), "set -e; " + script);
    }

    /** Runs a script in the test's folder. {@code $root} is Debian for arm64, and {@code $machine} the node's root. */
    private static String host(String script) {
        return Output.of(Duration.ofMinutes(2), List.of("sh", "-ec", "cd $0; source=$1 root=$2 machine=$3; " + script,
                folder.toString(), Build.HOME.toString(), root.toString(),
                machines.machine(1).root().orElseThrow().toString())).text();
    }
}
