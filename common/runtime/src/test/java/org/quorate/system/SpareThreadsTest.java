package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SpareThreadsTest {
    /** Asks for more stacks than its address space has room for. */
    static final class Limited {
        private static final int RLIMIT_AS = 9;

        private Limited() {}

        public static void main(String[] args) throws IOException {
            boolean few = SpareThreads.inC(6) && SpareThreads.inJava(6);
            long pages = Long.parseLong(Files.readString(Path.of("/proc/self/statm")).split(" ")[0]);
            long limit = pages * CLibrary.call("getpagesize") + (64 << 20);
            try (var arena = Arena.ofConfined()) {
                var both = arena.allocateFrom(ValueLayout.JAVA_LONG, limit, limit);
                CLibrary.call("setrlimit", RLIMIT_AS, both.address());
            }
            boolean many = SpareThreads.inC(2000);
            System.out.println("few: " + few + ", many: " + many + ", then few: " + SpareThreads.inC(6));
        }
    }

    @Test
    void failsOnlyWhileTheKernelRefusesThreads() throws IOException {
        var process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xint",
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                Limited.class.getName()).redirectErrorStream(true).start();

        assertThat(process.inputReader().lines()).contains("few: true, many: false, then few: true");
    }
}
