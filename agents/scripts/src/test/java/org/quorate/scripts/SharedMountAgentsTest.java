package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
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
import org.quorate.scripts.Program.Outcome;

/** The agent of network file systems. What is mounted here is memory; its source is but a name. */
@Tag("system")
class SharedMountAgentsTest {
    /** Mounts memory under the name of what was asked for, and writes down the call. */
    private static final String MOUNT = """
            echo "mount $*" >> "$QUORATE_ROOT/calls"
            while [ $# -gt 2 ]; do shift 2; done
            exec /usr/bin/mount -t tmpfs "${1%/}" "$2"
            """;

    @TempDir
    private Path folder;
    private Installed node;
    private String place;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "only root may mount");
        node = new Installed(folder);
        node.program("mount", MOUNT);
        place = folder + "/data";
    }

    @AfterEach
    void remove() {
        if (node != null) {
            node.sh("umount -l " + place + " 2> /dev/null || :");
            node.close();
        }
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # type | host    | export  | what mount(8) is told
          nfs  | filer   | /home/  | filer:/home/
          nfs4 | fd09::7 | /home   | [fd09::7]:/home
          cifs | filer   | /homes  | //filer/homes
          cifs | filer   | My Docs | //filer/My Docs
        """)
    void anExportIsMountedCheckedAndUnmounted(String type, String host, String export, String source) {
        var attributes = Map.of("mountpoint", place, "host", host, "export", export, "fstype", type, "options", "rw");
        assertThat(netfs("status", attributes).status()).isEqualTo(7);
        assertThat(netfs("start", attributes).status()).isZero();
        assertThat(netfs("start", attributes).status()).isZero();
        assertThat(folder.resolve("calls")).hasContent("mount -t " + type + " -o rw " + source + " " + place);
        for (var level : new String[] {"0", "10", "20"}) {
            assertThat(netfs("status", attributes, "OCF_CHECK_LEVEL", level)).isEqualTo(new Outcome(0, ""));
        }
        assertThat(netfs("stop", attributes).status()).isZero();
        assertThat(netfs("stop", attributes)).isEqualTo(new Outcome(0, ""));
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(place);
    }

    /** What a service was told to be written is on the server when its node dies. */
    @ParameterizedTest
    @CsvSource({"nfs,-t nfs -o sync filer:/home", "nfs4,-t nfs4 -o sync filer:/home", "cifs,-t cifs //filer/home"})
    void withoutOptionsNfsIsWrittenAtOnce(String type, String told) {
        assertThat(netfs("start", Map.of("mountpoint", place, "host", "filer", "export", "/home", "fstype", type))
                .status()).isZero();
        assertThat(folder.resolve("calls")).hasContent("mount " + told + " " + place);
    }

    @Test
    void honoursNoUnmountAndKeepsOtherMounts() {
        var attributes = new HashMap<>(Map.of("mountpoint", place, "host", "filer", "export", "/home"));
        netfs("start", attributes);
        node.sh("mkdir " + folder + "/other; /usr/bin/mount -t tmpfs filer:/home " + folder + "/other");
        assertThat(netfs("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).contains("filer:/home " + folder + "/other ").doesNotContain(place);
        node.sh("umount " + folder + "/other");
        netfs("start", attributes);
        attributes.put("no_unmount", "1");
        assertThat(netfs("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).contains("filer:/home " + place + " ");
    }

    /** The programs that would ask the server hang, until the mount is cut off from it and its user is gone. */
    @Test
    void aServerThatDoesNotAnswerHoldsNobodyUp() throws IOException {
        var attributes = new HashMap<>(Map.of("mountpoint", place, "host", "filer", "export", "/home"));
        netfs("start", attributes);
        node.sh("cd " + place + "; sleep 60 < /dev/null > /dev/null 2>&1 & echo $! > " + folder + "/user");
        node.program("readlink", "case \"$*\" in */data*) exec sleep 60 ;; esac; exec /usr/bin/readlink \"$@\"\n");
        node.program("fuser", "exec sleep 60\n");
        node.program("umount", """
                [ "$1" != -f ] || : > "$QUORATE_ROOT/cut"
                [ -e "$QUORATE_ROOT/cut" ] || exec sleep 60
                exec /usr/bin/umount "$@"
                """);
        node.program("timeout", "shift; exec /usr/bin/timeout 0.1 \"$@\"\n");
        node.program("reboot", "echo \"$@\" >> \"$QUORATE_ROOT/reboots\"\n");

        var user = node.sh("cat " + folder + "/user").strip();
        var outcome = netfs("stop", attributes);
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("filer does not answer", "in use by " + user + " (root, sleep)");

        attributes.put("self_fence", "1");
        outcome = netfs("stop", attributes);
        assertThat(outcome.status()).as(outcome.output()).isZero();
        assertThat(outcome.output()).contains("SIGTERM to process " + user);
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(place);
        assertThat(folder.resolve("reboots")).as("it could unmount").doesNotExist();
    }

    @Test
    void nothingIsMountedOverAnotherExport() {
        node.sh("mkdir " + place + "; /usr/bin/mount -t tmpfs filer:/other " + place);
        var attributes = Map.of("mountpoint", place, "host", "filer", "export", "/home");
        assertThat(netfs("start", attributes).output()).contains("filer:/other is mounted there");
        assertThat(netfs("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /proc/mounts")).contains("filer:/other");
    }

    @ParameterizedTest
    @CsvSource({"data,filer,/home,nfs", "/data,'',/home,nfs", "/data,filer,'',nfs", "/data,filer,/home,ext4"})
    void refusesInvalidParameters(String mountpoint, String host, String export, String type) {
        assertThat(netfs("start", Map.of("mountpoint", mountpoint, "host", host, "export", export, "fstype", type))
                .status()).isEqualTo(2);
    }

    private Outcome netfs(String action, Map<String, String> attributes, String... more) {
        return node.agent("netfs", action, attributes, more);
    }
}
