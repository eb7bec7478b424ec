package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryLockTest {
    /** Locks its memory, grows, and prints what the kernel says about it. */
    static final class Locker {
        private Locker() {}

        public static void main(String[] args) throws IOException {
            MemoryLock.acquire();
            System.out.println("allocated " + new byte[32 << 20].length);
            System.out.println(Files.readString(Path.of("/proc/self/status")));
            System.out.println(Files.readString(Path.of("/proc/self/limits")));
        }
    }

    @BeforeEach
    void needsRoot() {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    }

    @Test
    void locksWithoutLoadingUnusedPagesAndRestoresTheLimit() throws Exception {
        assertThat(run()).containsPattern("VmLck:\\s+[1-9]\\d{5,} kB").containsPattern("VmRSS:\\s+1?\\d{5} kB")
                .containsPattern("Max locked memory +65536 ");
    }

    @Test
    void runsUnlockedWithoutThePrivilege() throws Exception {
        assertThat(run("setpriv", "--bounding-set=-ipc_lock")).contains("allocated").containsPattern("VmLck:\\s+0 kB");
    }

    private static String run(String... prefix) throws Exception {
        var command = new ArrayList<>(List.of(prefix));
        command.addAll(List.of("prlimit", "--memlock=65536", System.getProperty("java.home") + "/bin/java", "-Xms4m",
                "-Xmx256m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Locker.class.getName()));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
