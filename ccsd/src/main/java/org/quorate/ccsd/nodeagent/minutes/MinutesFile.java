package org.quorate.ccsd.nodeagent.minutes;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.TreeMap;
import org.quorate.event.store.Slot;
import org.quorate.system.AtomicFile;

/**
 * The latest samples, as a ring of {@link Slot}s in format 1. Each has a serial number and then a {@link Sample}. The
 * file never grows, so a write costs one block, and also works on a full disk. One thread uses it.
 */
final class MinutesFile {
    /** Five minutes with the default token timeout. */
    static final int SLOTS = 128;

    private final Path file;
    /** The number of the next sample. */
    private long serial;

    MinutesFile(Path file) {
        this.file = file;
    }

    /** The samples that are whole, the oldest first. Those that are added later follow them. */
    List<Sample> read() throws IOException {
        var samples = new TreeMap<Long, Sample>();
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(SLOTS * Slot.BYTES);
            for (int at = 0; at < bytes.length; at += Slot.BYTES) {
                Slot.open(bytes, at).ifPresent(slot -> samples.put(slot.getLong(), Sample.read(slot)));
            }
        } catch (NoSuchFileException first) {
            return List.of();
        }
        serial = samples.isEmpty() ? 0 : samples.lastKey() + 1;
        return List.copyOf(samples.values());
    }

    /**
     * Replaces the oldest sample, and waits for the disk: the last seconds before a reset are the ones that matter.
     * The file is not kept open, which would keep its file system from becoming read-only.
     */
    void add(Sample sample) throws IOException {
        var bytes = ByteBuffer.wrap(Slot.seal(sample.write(Slot.begin().putLong(serial))));
        try (var channel = open()) {
            channel.write(bytes, serial % SLOTS * Slot.BYTES);
            channel.force(false);
        }
        serial++;
    }

    private FileChannel open() throws IOException {
        try {
            return FileChannel.open(file, StandardOpenOption.WRITE);
        } catch (NoSuchFileException first) {
            AtomicFile.write(file, new byte[SLOTS * Slot.BYTES], 0600);
            return FileChannel.open(file, StandardOpenOption.WRITE);
        }
    }
}
