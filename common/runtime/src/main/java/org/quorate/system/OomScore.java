package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a daemon's protection from the OOM killer away from its children. A service that inherited it could use up all
 * memory, and the kernel would kill everything else.
 */
final class OomScore {
    private static final Path CHOOM = Path.of("/usr/bin/choom");
    /** Never lowers the score: that needs a privilege, without which choom(1) would not run the command. */
    private static final List<String> RESET = own() < 0 && Files.isExecutable(CHOOM)
            ? List.of(CHOOM.toString(), "-n", "0", "--") : List.of();

    private OomScore() {}

    /** The words to put before a child's command; none if this process is not protected. */
    static List<String> reset() {
        return RESET;
    }

    private static int own() {
        try {
            return Integer.parseInt(Files.readString(Path.of("/proc/self/oom_score_adj")).strip());
        } catch (IOException noProc) {
            return 0;
        }
    }
}
