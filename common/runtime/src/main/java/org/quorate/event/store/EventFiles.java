package org.quorate.event.store;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/**
 * A node's events on its disk, in the form of {@link EventBytes}. Each {@link Series} has a file that grows, and the
 * one before it with the ending {@code .1}. One thread of ccsd writes them. Every call may hang with the disk.
 */
public record EventFiles(Path folder) {
    /** The size that no file exceeds. */
    public static final int FILE_BYTES = 1024 * 1024;

    public EventFiles(Paths paths) {
        this(paths.stateFolder().resolve("events"));
    }

    /**
     * The latest events of a series.
     *
     * @param cut whether there may have been earlier ones
     */
    public record Tail(byte[] events, boolean cut) {}

    /** Appends events. They outlast a loss of power only after {@link #sync}. */
    public void append(Collection<Recorded> events) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.getParent());
            Files.createDirectory(folder,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        for (var series : Series.values()) {
            append(series, series.among(events));
        }
    }

    private void append(Series series, List<Recorded> events) throws IOException {
        var bytes = ByteBuffer.wrap(EventBytes.of(events));
        if (bytes.limit() > FILE_BYTES / 8 && events.size() > 1) {
            append(series, events.subList(0, events.size() / 2));
            append(series, events.subList(events.size() / 2, events.size()));
            return;
        }
        if (events.isEmpty() || bytes.limit() > FILE_BYTES) {
            return;
        }
        if (newer(series).toFile().length() + bytes.limit() > FILE_BYTES) {
            sync(newer(series));
            AtomicFile.rename(newer(series), older(series));
        }
        try (var file = FileChannel.open(newer(series), Set.of(CREATE, WRITE, APPEND),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        }
    }

    /** Waits until the disk has what was appended. */
    public void sync() throws IOException {
        for (var series : Series.values()) {
            sync(newer(series));
        }
        sync(folder);
        sync(folder.getParent());
    }

    private static void sync(Path path) throws IOException {
        if (Files.exists(path)) {
            try (var file = FileChannel.open(path, READ)) {
                file.force(true);
            }
        }
    }

    /** The events in the last bytes of a series, the oldest first. */
    public Tail tail(Series series, int mostBytes) throws IOException {
        // The newer file first: if it becomes the older one meanwhile, its events come twice and none is missed.
        byte[] newer = end(newer(series), mostBytes);
        byte[] older = end(older(series), mostBytes - newer.length);
        byte[] events = ByteBuffer.allocate(older.length + newer.length).put(older).put(newer).array();
        return new Tail(events.length == mostBytes ? EventBytes.fromFirstEntry(events) : events,
                newer.length == mostBytes || Files.exists(older(series)));
    }

    private static byte[] end(Path path, int mostBytes) throws IOException {
        try (var file = FileChannel.open(path, READ)) {
            return Channels.newInputStream(file.position(Math.max(0, file.size() - mostBytes))).readNBytes(mostBytes);
        } catch (NoSuchFileException notWrittenYet) {
            return new byte[0];
        }
    }

    private Path newer(Series series) {
        return folder.resolve(series.fileName());
    }

    private Path older(Series series) {
        return folder.resolve(series.fileName() + ".1");
    }
}
