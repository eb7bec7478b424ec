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
import org.quorate.scripts.Program.Outcome;

/** Probes of real disks and addresses that an administrator has put to use by hand. */
@Tag("system")
class ProbeTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        true                                       | 7   | ''
        mount -t tmpfs $d other                    | 7   | ''
        mount $d data                              | 0   | /data
        rmdir data; ln -s other data; mount $d data | 0  | /other
        mount $d other                             | 160 | /other
        mount -r $d data                           | 160 | read-only
        mount $d data; mount $d other              | 160 | also mounted
        mount -r -o loop $d other                  | 160 | /other
        l=$(losetup -f --show image); mount $l other; losetup -d $l | 160 | /other
        mkfifo f; unshare -m sh -c "mount $d data; : > f; exec sleep 99" >&- 2>&- & cat f | 160 | mount namespace
        """)
    void findsADiskWhereverItIsMounted(String byHand, int status, String seen) throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            node.sh("cd " + folder + "; d=" + disk.name() + "; mkdir data other; ln -s $d alias; " + byHand);
            check(node, "fs", Map.of("device", folder + "/alias", "mountpoint", folder + "/data"), status, seen);
        }
    }

    @Test
    void findsADiskByItsUuid() throws IOException {
        try (var node = new Installed(folder); var disk = node.loopDevice()) {
            String uuid = node.sh("blkid -p -o value -s UUID " + disk.name()).strip();
            // blkid's cache is in /run, and other tests have used the same device.
            node.sh("mount -t tmpfs run /run; mount -m " + disk.name() + " '" + folder + "/a\nb'");
            check(node, "fs", Map.of("device", "UUID=" + uuid, "mountpoint", "/data"), 160, "/a b");
            check(node, "fs", Map.of("device", "/dev/none", "mountpoint", "/data"), 7, "");
        }
    }

    @ParameterizedTest(name = "{0} after {1}")
    @CsvSource(delimiter = '|', textBlock = """
        10.7.0.5     | 10.7.0.50/24 dev a                            | 7   | ''
        10.7.0.5     | 10.7.0.5/24 dev a                             | 0   | 10.7.0.5/24 is on a
        10.7.0.5     | 10.7.0.5/24 dev a label a:1                   | 0   | 10.7.0.5/24 is on a
        10.7.0.5/24  | 10.7.0.5/32 dev a                             | 160 | 10.7.0.5/32 is on a
        10.7.0.5     | 10.7.0.5/24 dev b                             | 160 | is on b
        10.7.0.5     | 10.7.0.5/24 dev a; ip a add 10.7.0.5/24 dev b | 160 | is on b
        10.7.0.5     | 10.7.0.5 peer 10.8.0.1 dev b                  | 160 | is on b
        10.7.0.5     | 10.7.0.5 dev lo                               | 160 | is on lo
        10.7.0.5     | 10.7.0.5 dev lo; echo 1 > a/arp_ignore        | 7   | ''
        FD07:0::0005 | fd07::5/64 dev a nodad                        | 0   | fd07::5/64 is on a
        """)
    void findsAnAddressOnAnyInterface(String address, String added, int status, String seen) throws IOException {
        try (var node = new Installed(folder)) {
            node.sh("ip link add name a type veth peer name b; ip link set dev a up; cd /proc/sys/net/ipv4/conf;"
                    + "echo 0 | tee */arp_ignore; ip a add 10.7.0.1/24 dev a; ip a add fd07::1/64 dev a nodad;"
                    + "ip a add " + added);
            check(node, "ip", Map.of("address", address, "monitor_link", "0"), status, seen);
        }
    }

    @Test
    void theOtherAgentsAreNotRunningWithoutTheirDisks() throws IOException {
        var attributes = Map.of("config_file", "/none/conf", "path", "/none", "target", "*", "device", "/dev/none",
                "mountpoint", "/none", "host", "h", "export", "/e", "data", "/none/data");
        try (var node = new Installed(folder)) {
            for (String type : ("apache clusterfs mysql named netfs nfsclient nfsserver openldap postgres-8 samba"
                    + " tomcat-6").split(" ")) {
                assertThat(node.agent(type, "status", attributes).status()).as(type).isEqualTo(7);
            }
            assertThat(folder.toFile().list()).containsOnly("etc", "usr");
        }
    }

    private void check(Installed node, String type, Map<String, String> attributes, int status, String seen) {
        var probe = node.agent(type, "probe", attributes);
        assertThat(probe.status()).as(probe.output()).isEqualTo(status);
        assertThat(probe.finding()).contains(seen).hasLineCount(status == 7 ? 0 : 1);
        assertThat(probe.identity().isKnown()).isEqualTo(type.equals("fs") && status != 7);
        assertThat(folder.resolve("run")).doesNotExist();
        if (status == 0) {
            for (String action : new String[] {"status", "start", "stop"}) {
                assertThat(node.agent(type, action, attributes).status()).as(action).isZero();
            }
            assertThat(node.agent(type, "probe", attributes)).isEqualTo(new Outcome(7, ""));
        }
    }
}
