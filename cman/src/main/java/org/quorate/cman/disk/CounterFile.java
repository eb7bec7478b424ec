package org.quorate.cman.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.state.StoredCounters;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.WriteQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers that must not come twice: they outlive a reboot. A node that has lost the file is no danger, as the others
 * know larger numbers.
 *
 * <p>Format 1 is the line {@code EPOCH QUORATE START}. While there are {@link CommandedVotes}, format 2 appends
 * {@code 2 VERSION QUORUM} and {@code ID VOTES} for each node. Readers of format 1 ignore these words.
 */
public final class CounterFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CounterFile.class);
    private static final String WITH_VOTES = "2";

    private final Path file;
    private final WriteQueue disk;
    private final long incarnation;
    private StoredCounters remembered;

    private CounterFile(Path file, WriteQueue disk, StoredCounters remembered, long incarnation) {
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
        var remembered = StoredCounters.NOTHING;
        long last = 0;
        try {
            var numbers = Files.readString(file, StandardCharsets.ISO_8859_1).strip().split(" ");
            remembered = new StoredCounters(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), votes(numbers));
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

    private static CommandedVotes votes(String[] words) {
        if (words.length <= 3 || !words[3].equals(WITH_VOTES)) {
            return CommandedVotes.NONE;
        }
        var votes = new TreeMap<Integer, Integer>();
        for (int i = 6; i < words.length; i += 2) {
            votes.put(Integer.parseInt(words[i]), Integer.parseInt(words[i + 1]));
        }
        return new CommandedVotes(Integer.parseInt(words[4]), Integer.parseInt(words[5]), votes);
    }

    private static String words(CommandedVotes commanded) {
        if (commanded.votes().isEmpty()) {
            return "";
        }
        var words = new StringBuilder(" " + WITH_VOTES + " " + commanded.version() + " " + commanded.quorum());
        commanded.votes().forEach((id, votes) -> words.append(' ').append(id).append(' ').append(votes));
        return words.toString();
    }

    /** Number of this start; greater than that of any earlier one. */
    public long incarnation() {
        return incarnation;
    }

    /** What earlier starts and this one have seen. */
    public StoredCounters remembered() {
        return remembered;
    }

    /**
     * Remembers the numbers of an epoch.
     *
     * @param ended is called when they are on the disk, or the disk has refused them
     */
    public void remember(StoredCounters numbers, Runnable ended) {
        remembered = new StoredCounters(Math.max(remembered.epoch(), numbers.epoch()),
                Math.max(remembered.quorate(), numbers.quorate()), numbers.votes());
        var now = remembered;
        disk.write(file, () -> write(now), failure -> {
            failure.ifPresent(why -> {
                LOG.warn("{}: cannot store epoch {}: {}", file, numbers.epoch(), why.getMessage());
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

    private void write(StoredCounters numbers) throws IOException {
        String line = numbers.epoch() + " " + numbers.quorate() + " " + incarnation + words(numbers.votes()) + "\n";
        AtomicFile.write(file, line.getBytes(StandardCharsets.US_ASCII), 0600);
    }

    /** Ends once what was remembered is on the disk. */
    @Override
    public void close() {
        disk.close();
    }
}
