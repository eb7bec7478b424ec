package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OomScoreTest {
    /** Starts a child that prints its own score. */
    static final class Parent {
        private Parent() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            ChildProcess.start(new ProcessBuilder("cat", "/proc/self/oom_score_adj").inheritIO()).process().waitFor();
        }
    }

    /** Many containers allow no negative score. So the parent has 1000, and reads another one from a stand-in file. */
    @ParameterizedTest
    @CsvSource({"-1000, 0", "0, 1000", "500, 1000"})
    void resetsOnlyTheChildOfAProtectedProcess(String parent, String child, @TempDir Path folder) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        var process = new ProcessBuilder("choom", "-n", "1000", "--", "unshare", "--mount", "sh", "-c",
                "mount --bind $0 /proc/$$/oom_score_adj && exec \"$@\"",
                Files.writeString(folder.resolve("score"), parent).toString(),
                System.getProperty("java.home") + "/bin/java", "-cp", System.getProperty("java.class.path"),
                Parent.class.getName()).redirectErrorStream(true).start();

        assertThat(process.inputReader().lines()).containsExactly(child);
    }
}
