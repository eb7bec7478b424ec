package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.postgres.host.TextFiles;

/**
 * The lock files that a killed server leaves. They block the next start if their pid is a zombie's or another
 * process's by then, or if a power cut has emptied them.
 */
final class StaleLocks {
    /** An entry of PostgreSQL's lists of directories, with or without double quotes. */
    private static final Pattern FOLDER = Pattern.compile("\\s*+(?:\"((?:[^\"]|\"\")*+)\"|([^,]*[^,\\s]))");

    private StaleLocks() {}

    /**
     * For a data directory in which no server runs. The settings say where the sockets are, since the pid file names
     * only the first, and does not outlast a clone or a rewind.
     */
    static void remove(Path data, int port, String socketFolders) throws IOException {
        for (String folder : folders(socketFolders)) {
            var lock = Postmaster.socket(data, folder, port).map(socket -> Path.of(socket + ".lock"));
            if (lock.isPresent() && Files.isReadable(lock.get()) && !namesAnother(lock.get(), data)) {
                Files.deleteIfExists(lock.get());
            }
        }
        Files.deleteIfExists(data.resolve(Postmaster.PID_FILE));
    }

    static List<String> folders(String list) {
        return FOLDER.matcher(list).results()
                .map(entry -> entry.group(1) == null ? entry.group(2) : entry.group(1).replace("\"\"", "\"")).toList();
    }

    /** The second line of a lock has the data directory of its server. */
    private static boolean namesAnother(Path lock, Path data) {
        return TextFiles.read(lock).lines().skip(1).limit(1)
                .anyMatch(owner -> !owner.equals(data.normalize().toString()));
    }
}
