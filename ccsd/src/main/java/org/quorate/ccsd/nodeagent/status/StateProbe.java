package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.protocol.ccs.Obstacle;

/** Tries to write where cmand stores its voting record, and rgmanager its orders. */
final class StateProbe {
    /** Too large to fit into the inode of a full file system. */
    private static final int BYTES = 4096;

    private StateProbe() {}

    /** It hangs with the disk. It does not sync, which on a busy disk would take longer than a check may. */
    static Optional<Obstacle> of(Path folder) {
        var votes = folder.resolve("cmand.votes");
        if (Files.exists(votes) && !Files.isWritable(votes) && Files.isWritable(folder)) {
            return Optional.of(Obstacle.ofNode(Obstacle.Kind.STATE_READ_ONLY, votes + " cannot be replaced"));
        }
        var probe = folder.resolve(".probe");
        try {
            Files.createDirectories(folder);
            try {
                Files.write(probe, new byte[BYTES]);
            } finally {
                Files.deleteIfExists(probe);
            }
            return Optional.empty();
        } catch (IOException refused) {
            // cmand goes on if it can at least remove its file.
            return Optional.of(Obstacle.ofNode(Files.isDirectory(folder) && Files.isWritable(folder)
                    ? Obstacle.Kind.STATE_FULL : Obstacle.Kind.STATE_READ_ONLY, ConfigStore.why(refused)));
        }
    }
}
