package org.quorate.event.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.system.Paths;

/**
 * The events that are not on the disk yet, as one file for each batch. Any process of root may add one, and it
 * outlasts all daemons. While ccsd or the disk takes none, the oldest batches give way.
 */
public record EventSpool(Path folder) {
    /** The most batches of each series. Each takes at least a page of memory. */
    static final int MOST_BATCHES = 256;
    /** The most bytes of each series. */
    static final int MOST_BYTES = 1024 * 1024;

    public EventSpool(Paths paths) {
        this(paths.at("/run/quorate-events"));
    }

    /** Creates the folder, for root alone, unless it exists. */
    public void create() throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.getParent());
            Files.createDirectories(folder,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** Removes the folder, unless events wait in it. */
    public void removeIfEmpty() {
        var _ = folder.toFile().delete();
    }

    /** Adds events. A reader sees each batch whole or not at all. */
    public void add(Collection<Recorded> events) throws IOException {
        create();
        for (var series : Series.values()) {
            var batch = series.among(events);
            if (!batch.isEmpty()) {
                String name = String.format(Locale.ROOT, "%020d-%d-%d", System.nanoTime(),
                        ProcessHandle.current().pid(), Thread.currentThread().threadId());
                Path fresh = folder.resolve("." + name);
                try {
                    Files.write(fresh, EventBytes.of(batch));
                    Files.move(fresh, folder.resolve(name + "." + series.fileName()), StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    Files.deleteIfExists(fresh);
                }
                trim(series);
            }
        }
    }

    private void trim(Series series) throws IOException {
        long bytes = 0;
        int count = 0;
        for (Path batch : batches().reversed()) {
            if (batch.toString().endsWith("." + series.fileName())) {
                if (count++ >= MOST_BATCHES || bytes >= MOST_BYTES) {
                    Files.deleteIfExists(batch);
                }
                bytes += batch.toFile().length();
            }
        }
    }

    /** The files of the batches, the oldest first. */
    public List<Path> batches() throws IOException {
        try (var all = Files.list(folder)) {
            return all.filter(file -> !file.getFileName().toString().startsWith(".")).sorted().toList();
        } catch (NoSuchFileException nothingRecorded) {
            return List.of();
        }
    }

    /**
     * The events of a batch; none if it is gone.
     *
     * @param self this node's name, for the events that lack one
     */
    public static List<Recorded> read(Path batch, String self) throws IOException {
        try {
            return EventBytes.read(Files.readAllBytes(batch)).stream()
                    .map(one -> one.node().isEmpty() ? new Recorded(self, one.atMillis(), one.event()) : one).toList();
        } catch (NoSuchFileException taken) {
            return List.of();
        }
    }
}
