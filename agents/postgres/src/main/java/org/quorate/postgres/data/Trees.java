package org.quorate.postgres.data;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.quorate.postgres.host.TextFiles;

/** Operations on trees of files. None follows a link inside a tree, and an interrupt ends each. */
public final class Trees {
    private Trees() {}

    static long sizeBytes(Path path) throws IOException {
        long size = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) ? Files.size(path) : 0;
        for (String name : children(path)) {
            size += name.equals(DataDirectory.LOST_AND_FOUND) || name.equals(DataDirectory.WAL) ? 0
                    : sizeBytes(path.resolve(name));
        }
        return size;
    }

    /** Deletes a file or a tree, if it exists. */
    public static void delete(Path path) throws IOException {
        for (String name : children(path)) {
            delete(path.resolve(name));
        }
        Files.deleteIfExists(path);
    }

    /** The directory itself may be a link, or absent. */
    static void deleteContent(Path directory, List<String> kept) throws IOException {
        for (String name : TextFiles.names(directory)) {
            if (!kept.contains(name)) {
                delete(directory.resolve(name));
            }
        }
        if (Files.exists(directory)) {
            TextFiles.sync(directory);
        }
    }

    /** Moves everything durably, also to another file system, and removes the source. It may be repeated. */
    static void moveContent(Path from, Path to) throws IOException {
        if (!Files.exists(from)) {
            return;
        }
        for (String name : children(from)) {
            if (name.equals(DataDirectory.LOST_AND_FOUND)) {
                delete(from.resolve(name));
            } else {
                move(from.resolve(name), to.resolve(name));
            }
        }
        TextFiles.sync(to);
        Files.delete(from);
        TextFiles.sync(from.getParent());
    }

    private static void move(Path from, Path to) throws IOException {
        if (!Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (AtomicMoveNotSupportedException _) {
                if (!Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
                    copy(from, to);
                    return;
                }
                Files.createDirectory(to);
            }
        }
        moveContent(from, to);
    }

    private static void copy(Path from, Path to) throws IOException {
        TextFiles.sync(Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING));
        TextFiles.sync(to.getParent());
        Files.delete(from);
    }

    private static List<String> children(Path path) throws IOException {
        if (Thread.interrupted()) {
            throw new InterruptedIOException("interrupted in " + path);
        }
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? TextFiles.names(path) : List.of();
    }
}
