package org.quorate.conga.node;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.conga.config.ConfigText;
import org.quorate.system.AtomicFile;

/** Writes a cluster.conf atomically. An existing file keeps its mode and group, and a link is followed. */
public final class ConfigFile {
    private static final int BACKUPS = 3;

    private ConfigFile() {}

    public static void write(Path file, ConfigText config) throws IOException {
        try {
            if (!Files.exists(file)) {
                AtomicFile.write(file, config.bytes(), 0640);
                return;
            }
            if (!Files.isRegularFile(file)) {
                throw new IOException(file + " is not a regular file; name one");
            }
            var group = Files.getAttribute(file, "unix:gid");
            AtomicFile.write(file.toRealPath(), config.bytes(), (int) Files.getAttribute(file, "unix:mode") & 0777);
            Files.setAttribute(file, "unix:gid", group);
        } catch (NoSuchFileException | AccessDeniedException failed) {
            throw new IOException("cannot write " + file + "; check that its folder exists and is writable", failed);
        }
    }

    /** Keeps the three previous contents as {@code .bak.1} to {@code .bak.3}, as system-config-cluster did. */
    public static void writeWithBackups(Path file, ConfigText config) throws IOException {
        if (Files.isRegularFile(file) && Files.isWritable(file.toAbsolutePath().getParent())) {
            addBackup(file, Files.readAllBytes(file));
        }
        write(file, config);
    }

    static void addBackup(Path file, byte[] previous) throws IOException {
        for (int number = BACKUPS; number > 1; number--) {
            if (Files.isRegularFile(backup(file, number - 1))) {
                AtomicFile.write(backup(file, number), Files.readAllBytes(backup(file, number - 1)), 0600);
            }
        }
        AtomicFile.write(backup(file, 1), previous, 0600);
    }

    /** Also deletes the copies that ccsd(8) and ccs_tool(8) leave, but none under other names. */
    static void deleteWithBackups(Path file) throws IOException {
        try (var copies = Files.newDirectoryStream(Files.createDirectories(file.getParent()),
                file.getFileName() + "{.bak.[1-" + BACKUPS + "],.old,.local-[0-9]*,-update,-interrupted}")) {
            for (var copy : copies) {
                Files.delete(copy);
            }
        }
        Files.deleteIfExists(file);
    }

    private static Path backup(Path file, int number) {
        return Path.of(file + ".bak." + number);
    }
}
