package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * A lock between root's processes on one node. Whoever can read a file can lock it, so these files are in a directory
 * that only root can enter. They are never removed. Scripts use {@code take_lock} of {@code launcher/lock.sh}.
 */
public final class PrivateLock implements Closeable {
    /** The directory of the files. */
    public static final String FOLDER = "/run/quorate-locks";

    private final FileChannel channel;

    private PrivateLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Takes the lock until it is closed or this process ends; empty if another process holds it. */
    public static Optional<PrivateLock> tryTake(Paths paths, String name) throws IOException {
        Path folder = paths.at(FOLDER);
        Files.createDirectories(folder.getParent());
        Files.createDirectories(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var channel = FileChannel.open(folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean held = false;
        try {
            held = channel.tryLock() != null;
            return held ? Optional.of(new PrivateLock(channel)) : Optional.empty();
        } finally {
            if (!held) {
                channel.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
