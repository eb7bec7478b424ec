package org.quorate.cman.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.WriteQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers that must not come twice: they outlive a reboot. A node that has lost the file is no danger, as the others
 * know larger numbers.
 *
 * <p>The file is the line {@code EPOCH 0 START} (format 1). Releases up to 0.3.0 have the last quorate epoch in place
 * of the 0, and may append votes that a command set (format 2). Neither is read here.
 */
public final class CounterFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CounterFile.class);

    private final Path file;
    private final WriteQueue disk;
    private final long incarnation;
    private long remembered;

    private CounterFile(Path file, WriteQueue disk, long remembered, long incarnation) {
        this.file = file;
        this.disk = disk;
        this.remembered = remembered;
        this.incarnation = incarnation;
    }

    /**
     * Reads what earlier starts left, and counts this one.
     *
     * @param wallMillis wall-clock time; a clock that was set back does not make a start look older
     * @param hangs      is told when the disk has not taken a later change for {@link WriteQueue#LIMIT}
     * @throws IOException when the file cannot be read or written
     */
    public static CounterFile begin(Paths paths, long wallMillis, Consumer<String> hangs) throws IOException {
        var file = paths.stateFolder().resolve("cmand.memory");
        Files.createDirectories(file.getParent());
        long remembered = 0;
        long last = 0;
        try {
            var numbers = Files.readString(file, StandardCharsets.ISO_8859_1).strip().split(" ");
            remembered = Long.parseLong(numbers[0]);
            last = Long.parseLong(numbers[2]);
        } catch (NoSuchFileException first) {
            LOG.debug("no {}: the first start on this node", file);
        } catch (RuntimeException unreadable) {
            LOG.warn("{}: damaged; writing a new one", file);
        }
        var memory = new CounterFile(file, WriteQueue.open("cmand-files", WriteQueue.LIMIT, hangs), remembered,
                Math.max(wallMillis, last + 1));
        try {
            memory.write(remembered);
        } catch (IOException full) {
            throw new IOException(file + ": cannot write: " + full.getMessage() + "; cmand needs it to join", full);
        }
        return memory;
    }

    /** Number of this start; greater than that of any earlier one. */
    public long incarnation() {
        return incarnation;
    }

    /** The highest epoch number that earlier starts and this one have seen; 0 for none. */
    public long remembered() {
        return remembered;
    }

    /**
     * Remembers the number of an epoch.
     *
     * @param ended is called when it is on the disk, or the disk has refused it
     */
    public void remember(long epoch, Runnable ended) {
        remembered = Math.max(remembered, epoch);
        long now = remembered;
        disk.write(file, () -> write(now), failure -> {
            failure.ifPresent(why -> {
                LOG.warn("{}: cannot store epoch {}: {}", file, epoch, why.getMessage());
                forget();
            });
            ended.run();
        });
    }

    /** A later start without numbers asks what it missed; one with old numbers would believe that it missed nothing. */
    private void forget() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("{}: cannot be removed, remove it before this node starts again: {}", file, failed.getMessage());
        }
    }

    private void write(long epoch) throws IOException {
        String line = epoch + " 0 " + incarnation + "\n";
        AtomicFile.write(file, line.getBytes(StandardCharsets.US_ASCII), 0600);
    }

    /** Ends once what was remembered is on the disk. */
    @Override
    public void close() {
        disk.close();
    }
}
