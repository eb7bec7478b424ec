package org.quorate.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The size limit of one log file. The file is cut in place, so a process that has it open goes on writing and gets no
 * error. It keeps its beginning, and its end is saved as {@code NAME.cut}.
 */
public record LogLimit(Path file, long mostBytes) {
    /** The limit of a daemon's or server's log. It is well above the size at which logrotate acts. */
    public static final long LOG_BYTES = 256 << 20;
    /** How much of the beginning stays. */
    public static final int HEAD_BYTES = 16 << 10;
    private static final int SAVED_FRACTION = 8;

    /** Cuts the file if it is over the limit, and says whether it was. Leaves links and devices alone. */
    public boolean enforce() throws IOException {
        if (file.toFile().length() <= mostBytes || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (var log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS)) {
            long size = log.size();
            if (size <= mostBytes) {
                return false;
            }
            try {
                saveEnd(log, size);
            } finally {
                // On a full disk, the cut is needed most.
                log.truncate(HEAD_BYTES);
            }
            return true;
        }
    }

    private void saveEnd(FileChannel log, long size) throws IOException {
        Path saved = file.resolveSibling(file.getFileName() + ".cut");
        Files.deleteIfExists(saved);
        try (var copy = FileChannel.open(saved, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file)))) {
            log.transferTo(size - mostBytes / SAVED_FRACTION, mostBytes / SAVED_FRACTION, copy);
        }
    }
}
