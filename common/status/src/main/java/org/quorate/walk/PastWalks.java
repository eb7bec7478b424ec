package org.quorate.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/**
 * The journals of the last walks whose end this node has seen, in the folder {@code walks} of its state. Each file is
 * named by the walk's id. In format 1 it has three lines: that number, the command, and the {@link Journal#text}.
 */
public record PastWalks(Paths paths) {
    private static final int KEPT = 50;
    private static final String FORMAT = "1";

    private Path folder() {
        return paths.stateFolder().resolve("walks");
    }

    /** Keeps a journal, in the place of an earlier copy, and forgets the oldest. */
    public void keep(Journal journal) throws IOException {
        Files.createDirectories(folder());
        AtomicFile.write(folder().resolve(Long.toString(journal.beganMs())),
                String.join("\n", FORMAT, journal.command(), journal.text(), "").getBytes(UTF_8), 0600);
        for (long id : ids().stream().skip(KEPT).toList()) {
            Files.deleteIfExists(folder().resolve(Long.toString(id)));
        }
    }

    /** The ids, newest first. */
    public List<Long> ids() {
        return Stream.ofNullable(folder().toFile().list()).flatMap(Stream::of)
                .filter(name -> name.matches("[0-9]{1,18}")).map(Long::valueOf).sorted(Comparator.reverseOrder())
                .toList();
    }

    /** One of them; empty if it is unknown or damaged. */
    public Optional<Journal> find(long id) {
        try {
            return Optional.of(Files.readAllLines(folder().resolve(Long.toString(id))))
                    .filter(lines -> lines.size() == 3 && lines.getFirst().equals(FORMAT))
                    .map(lines -> Journal.parse(lines.get(1), lines.get(2)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The reports on all of them, newest first. */
    public List<WalkReport> reports() {
        return ids().stream().flatMap(id -> find(id).stream()).map(one -> WalkReport.of(one, one.overMs())).toList();
    }
}
