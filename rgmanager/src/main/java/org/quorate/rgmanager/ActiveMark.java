package org.quorate.rgmanager;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that says that services may run on this node. It exists from the start of a manager until one ends with all
 * of them stopped. After a failure of cmand, the node rejoins without a reboot only if it is gone.
 *
 * <p>Its text, in format 1, tells the next manager whether the locks name all that may run: the clean-up of this boot
 * has finished, and the same dlmd has kept the locks since.
 *
 * <p>A manager that ends with services left says why in a second file, which the commands that stop a node show. A
 * third says that it has left paused services running, so that those commands do not unmount GFS2 under them.
 */
final class ActiveMark {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveMark.class);
    private static final int MODE = 0644;
    private static final String CLEANING = "1 cleaning\n";

    private final Path file;
    private final Path reasons;
    private final Path paused;
    private final String cleaned;

    /** The mark of a manager that has just connected to dlmd. */
    ActiveMark(Paths paths) throws IOException {
        file = paths.runFolder().resolve("rgmanager.active");
        reasons = file.resolveSibling("rgmanager.left");
        paused = file.resolveSibling("rgmanager.paused");
        // Each dlmd makes its socket anew.
        var socket = Files.readAttributes(paths.socket("dlmd"), BasicFileAttributes.class);
        cleaned = "1 cleaned under dlmd " + socket.fileKey() + " " + socket.lastModifiedTime() + "\n";
    }

    /**
     * Sets the mark. No service may start before this has succeeded.
     *
     * @param left what the previous manager of this boot has written down
     * @return whether all services need the clean-up stop, because it is not known what may run here
     */
    boolean set(RunningFile.Content left) throws IOException {
        boolean known = left.document().length > 0 && isCleaned();
        Files.deleteIfExists(reasons);
        write(known ? cleaned : CLEANING);
        Files.deleteIfExists(paused);
        return !known;
    }

    private boolean isCleaned() throws IOException {
        try {
            return Files.readString(file, ISO_8859_1).equals(cleaned);
        } catch (NoSuchFileException allStopped) {
            return true;
        }
    }

    /** The clean-up has finished. */
    void cleaned() {
        try {
            write(cleaned);
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}; the next rgmanager may stop resources that were started by hand", file,
                    failed.getMessage());
        }
    }

    private void write(String text) throws IOException {
        AtomicFile.write(file, text.getBytes(ISO_8859_1), MODE);
    }

    /** The mark stays, for these reasons. They may quote an agent, so only root can read them. */
    void explain(List<String> lines) {
        try {
            AtomicFile.write(reasons, lines.stream().map(line -> line + "\n").collect(joining()).getBytes(UTF_8), 0600);
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}", reasons, failed.getMessage());
        }
    }

    /** Paused services keep running after this manager's end. */
    void notePaused() {
        try {
            AtomicFile.write(paused, new byte[0], MODE);
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}", paused, failed.getMessage());
        }
    }

    void remove() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
