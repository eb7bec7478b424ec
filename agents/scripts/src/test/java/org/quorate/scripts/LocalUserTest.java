package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user without rights can neither mislead an agent nor hold it up. */
@Tag("system")
class LocalUserTest {
    private static final String NOBODY = "setsid setpriv --reuid 65534 --regid 65534 --clear-groups ";

    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "needs root");
        node = new Installed(folder);
        sh("mkfifo -m 666 up; mkdir data");
    }

    @AfterEach
    void remove() {
        if (node != null) {
            node.close();
        }
    }

    /** The open directory stands for one that the user has mounted in a namespace. */
    @Test
    void aForgedMarkIsNoServer() {
        sh("mkdir -p run/cluster; mkdir -m 777 run/cluster/agents; " + NOBODY + """
                sh -c 'mark="run/cluster/agents/apache:test:pid $$ $(cut -d " " -f 22 /proc/$$/stat)"
                    exec 7> "$mark"; rm "$mark"; : > up; exec sleep 99' >&- 2>&- & cat up""");
        assertThat(node.agent("apache", "status", Map.of()).status()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"samba, samba-dcerpcd", "postgres-8, postgres"})
    void aStopSparesAnImitation(String type, String program) {
        var pid = sh("cp /bin/sh " + program + "; cd data; " + NOBODY + "../" + program
                + " -c 'echo $$ > ../up; sleep 99; :' " + folder + "/run/cluster/agents/samba:test/smb.conf >&- 2>&- &"
                + " cat ../up").strip();
        var stop = node.agent(type, "stop", Map.of("postmaster_options", "-D " + folder + "/data"));
        assertThat(stop.status()).as(stop.output()).isZero();
        assertThat(node.sh("ps -o stat= " + pid)).doesNotContain("Z");
    }

    @Test
    void aFuseMountWithTheNameOfTheDiskIsNotTheDisk() {
        try (var disk = node.loopDevice()) {
            sh("mkdir other; mount -i -t fuse.x -o fd=3,rootmode=40000,user_id=65534,group_id=65534 " + disk.name()
                    + " other 3<> /dev/fuse");
            var attributes = Map.of("device", disk.name(), "mountpoint", folder + "/data");
            for (var action : new String[] {"start", "probe", "stop"}) {
                var outcome = node.agent("fs", action, attributes);
                assertThat(outcome.status()).as(outcome.output()).isZero();
            }
        }
    }

    @Test
    void aReadLockDoesNotHoldUpAnExport() throws IOException {
        node.needs("exportfs", "/usr/bin/python3");
        node.program("exportfs", "exec timeout 20 /usr/sbin/exportfs \"$@\"\n");
        sh("mkdir -p var/lib/nfs; mount --bind var/lib/nfs /var/lib/nfs; touch /var/lib/nfs/etab; exportfs -ua\n"
                + NOBODY + """
                /usr/bin/python3 -c 'import fcntl, time
                lock = open("/var/lib/nfs/export-lock")
                fcntl.lockf(lock, fcntl.LOCK_SH)
                open("up", "w").close()
                time.sleep(99)' > /dev/null 2>&1 & timeout 60 cat up""");
        for (var action : new String[] {"start", "stop"}) {
            var outcome = node.agent("nfsclient", action, Map.of("path", folder + "/data", "target", "10.9.9.7"));
            assertThat(outcome.status()).as(outcome.output()).isZero();
        }
    }

    @Test
    void apacheGetsAnotherLockDirectoryIfItsNameIsTaken() throws IOException {
        Files.writeString(folder.resolve("envvars"), "export APACHE_LOCK_DIR=" + folder + "/data/lock\n");
        node.program("httpd", "echo \"locks in $APACHE_LOCK_DIR\"\n");
        sh("touch httpd.conf; install -o 65534 /dev/null data/lock");
        assertThat(node.agent("apache", "start", Map.of("server_root", folder.toString(), "config_file", "httpd.conf",
                "httpd", folder + "/usr/sbin/httpd")).output())
                .contains("locks in " + folder + "/run/cluster/agents/apache:test/run");
    }

    private String sh(String line) {
        return node.sh("cd " + folder + "; " + line);
    }
}
