package org.quorate.rgmanager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that says that services may run on this node. It exists from the start of a manager until one ends with all
 * of them stopped. After a failure of cmand, the node rejoins without a reboot only if it is gone.
 */
final class ActiveMark {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveMark.class);

    private final Path file;

    ActiveMark(Paths paths) {
        file = paths.runFolder().resolve("rgmanager.active");
    }

    /** No service may start before this has succeeded. */
    void set() throws IOException {
        Files.write(file, new byte[0]);
    }

    void remove() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
