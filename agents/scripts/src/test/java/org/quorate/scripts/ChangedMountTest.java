package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

/** The agents that mount, when the names in their attributes no longer lead to what they mounted. */
@Tag("system")
class ChangedMountTest {
    @TempDir
    private Path folder;
    private Installed node;
    private LoopDevice disk;

    /** The device is the link {@code disk}; the mount point is {@code link/data}, and really {@code real/data}. */
    @BeforeEach
    void install() throws IOException {
        node = new Installed(folder);
        disk = node.loopDevice();
        node.mountMemoryForSharedTypes();
        sh("mkdir real elsewhere; ln -s real link; ln -s " + disk.name() + " disk");
    }

    @AfterEach
    void remove() {
        if (disk != null) {
            disk.close();
            // JUnit warns of a link that leads out of the folder.
            sh("rm -f disk");
        }
        if (node != null) {
            node.close();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # agent     | what happens while it is mounted
          fs        | rm disk
          fs        | rm disk; mknod disk b 7 99999
          fs        | rm disk; mv real moved
          fs        | ln -sfn elsewhere link
          clusterfs | rm disk; mknod disk b 7 99999
          clusterfs | ln -sfn elsewhere link
          netfs     | rm link
          netfs     | mv real moved
        """)
    void unmountsWhatItMounted(String type, String damage) {
        if (type.equals("clusterfs")) {
            disk.rewrite("gfs2");
        }
        assertThat(agent(type, "start").status()).isZero();
        sh(damage);
        assertThat(agent(type, "status").status()).as("neither well nor stopped").isEqualTo(1);
        var stop = agent(type, "stop");
        assertThat(stop.status()).as(stop.output()).isZero();
        assertThat(sh("cat /proc/mounts")).doesNotContain(folder.toString());
        assertThat(agent(type, "stop").status()).isZero();
    }

    @Test
    void aCheckRecordsAMountThatHasNoRecord() {
        assertThat(agent("fs", "start").status()).isZero();
        sh("rm -r run");
        assertThat(agent("fs", "status").status()).isZero();
        sh("rm disk link");
        assertThat(agent("fs", "stop").status()).isZero();
        assertThat(sh("cat /proc/mounts")).doesNotContain(folder.toString());
    }

    @Test
    void leavesAnotherDeviceAloneThatHasTakenOverTheNumber() {
        assertThat(agent("fs", "start").status()).isZero();
        sh("rm disk; umount real/data; sed -i '2s/ .*/ earlier/' run/cluster/agents/*; mount " + disk.name()
                + " elsewhere");
        assertThat(agent("fs", "stop").status()).isZero();
        assertThat(sh("cat /proc/mounts")).contains(folder + "/elsewhere");
    }

    private String sh(String line) {
        return node.sh("cd " + folder + "; " + line);
    }

    private Outcome agent(String type, String action) {
        return node.agent(type, action, Map.of("device", folder + "/disk", "mountpoint", folder + "/link/data",
                "host", "filer", "export", "/home", "force_unmount", "1"));
    }
}
