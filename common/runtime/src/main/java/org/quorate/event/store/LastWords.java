package org.quorate.event.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.EventKinds;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/**
 * Why this node has reset itself, kept for its next boot: the spool does not outlast a reset. Scripts write the file
 * too. It is one line: the format's number 1, the time in milliseconds, the name of a {@link Trace}, and the reason.
 */
public record LastWords(Paths paths) {
    /** A reset waits no longer for the disk. */
    private static final Duration LIMIT = Duration.ofMillis(200);
    private static final int LONGEST_LINE = 1000;

    /** Leaves the reason of a reset that follows at once. It never fails. */
    public void leave(Trace reset, String why) {
        try {
            Thread.ofPlatform().daemon().name("last-words").start(() -> write(reset, why)).join(LIMIT);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError noThread) {
            // The reset matters, and its reason does not.
        }
    }

    private void write(Trace reset, String why) {
        String line = "1 " + System.currentTimeMillis() + " " + EventKinds.nameOf(reset) + " " + why + "\n";
        try {
            AtomicFile.write(file(), line.getBytes(UTF_8), 0600);
        } catch (IOException failed) {
            // The log has the reason too.
        }
    }

    /** Removes the file, and returns its event if it has one. */
    public Optional<Recorded> take() throws IOException {
        String[] words;
        try (var in = Files.newInputStream(file())) {
            words = new String(in.readNBytes(LONGEST_LINE), UTF_8).strip().split(" ", 4);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
        Files.delete(file());
        if (words.length < 4 || !words[0].equals("1") || !words[1].matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        return Stream.of(Trace.RESET_FOR_STOP, Trace.RESET_FOR_DISK, Trace.RESET)
                .filter(trace -> EventKinds.nameOf(trace).equals(words[2])).findFirst()
                .map(trace -> new Recorded("", Long.parseLong(words[1]), Noticed.of(trace, words[3])));
    }

    private Path file() {
        return paths.stateFolder().resolve("last-words");
    }
}
