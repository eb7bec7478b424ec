package org.quorate.cman.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.system.AtomicFile;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says that this node's daemons hold what another node must not be given. If cmand ends so, its services may still run
 * here while others take them over: a new cmand must not pass for a fresh start before the machine was restarted.
 */
public final class StateMark {
    private static final Logger LOG = LoggerFactory.getLogger(StateMark.class);

    private final Path file;

    public StateMark(Paths paths) {
        this.file = paths.runFolder().resolve("cmand.state");
    }

    /** Why this node must not join, if an earlier start of the same boot ended while it held state. */
    public Optional<String> whyNot() throws IOException {
        boolean ofThisBoot = Files.exists(file)
                && Files.readString(file, StandardCharsets.US_ASCII).strip().equals(Boot.id());
        if (!ofThisBoot) {
            return Optional.empty();
        }
        return Optional.of("cmand exited while this node held locks or services, which may still run; reboot the node,"
                + " or stop all cluster resources here and remove " + file);
    }

    /**
     * Sets or removes the mark.
     *
     * @throws IOException when it cannot be set: nothing may be held then. One that cannot be removed keeps a later
     *     start out, and harms nobody
     */
    public void set(boolean held) throws IOException {
        if (held) {
            Files.createDirectories(file.getParent());
            AtomicFile.write(file, (Boot.id() + "\n").getBytes(StandardCharsets.US_ASCII), 0600);
            return;
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
