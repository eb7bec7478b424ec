package org.quorate.ccsd.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.ccs.Change;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configurations that were in force on this node, the last {@value #KEPT}: each a file of its own, and an index
 * with a line each that says when, where, by whom and how it came. A file is on the disk before the index names it.
 */
public final class VersionHistory {
    /** As many are kept. */
    public static final int KEPT = 100;

    private static final Logger LOG = LoggerFactory.getLogger(VersionHistory.class);

    /** Like cluster.conf itself: it holds passwords. */
    private static final int MODE = 0640;
    private static final String INDEX = "index";
    private static final int FIELDS = 7;

    private final Path folder;

    public VersionHistory(Paths paths) {
        this.folder = paths.historyFolder();
    }

    /** What was in force, the oldest first. A damaged line is left out, and gone when the next is added. */
    public synchronized List<Change> changes() throws IOException {
        try {
            return new String(Files.readAllBytes(folder.resolve(INDEX)), StandardCharsets.UTF_8).lines()
                    .flatMap(line -> parse(line).stream()).toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** The last configuration of that version that was in force here. */
    public synchronized Optional<byte[]> document(int version) throws IOException {
        var last = changes().stream().filter(one -> one.version() == version).reduce((_, later) -> later);
        return last.isPresent() ? Optional.of(Files.readAllBytes(file(last.get()))) : Optional.empty();
    }

    /**
     * Whether a configuration was in force here before another took its place.
     *
     * @param digest of the one
     * @param later  digest of the other, which may not have been added yet
     */
    public synchronized boolean isBefore(String digest, String later) throws IOException {
        var digests = changes().stream().map(Change::digest).toList();
        int last = digests.lastIndexOf(later);
        return digests.contains(digest) && (last < 0 || digests.lastIndexOf(digest) < last);
    }

    /** Whether this configuration was in force here. */
    public synchronized boolean has(Document document) throws IOException {
        return changes().stream().anyMatch(one -> one.digest().equals(document.candidate().digest()));
    }

    /** The last entry, if it is of this configuration. */
    public synchronized Optional<Change> last(Document document) throws IOException {
        return changes().stream().reduce((_, later) -> later)
                .filter(one -> one.version() == document.candidate().version()
                        && one.digest().equals(document.candidate().digest()));
    }

    /** Adds a configuration that has taken force. */
    public synchronized void add(Change change, byte[] document) throws IOException {
        Files.createDirectories(folder);
        var changes = new ArrayList<>(changes());
        changes.add(change);
        AtomicFile.write(file(change), document, MODE);
        var kept = changes.subList(Math.max(0, changes.size() - KEPT), changes.size());
        var index = kept.stream().map(VersionHistory::line).collect(Collectors.joining("\n", "", "\n"));
        AtomicFile.write(folder.resolve(INDEX), index.getBytes(StandardCharsets.UTF_8), MODE);
        for (var gone : changes.subList(0, changes.size() - kept.size())) {
            if (kept.stream().noneMatch(one -> file(one).equals(file(gone)))) {
                Files.deleteIfExists(file(gone));
            }
        }
    }

    private Path file(Change change) {
        return folder.resolve("cluster.conf-" + change.version() + "-" + change.digest());
    }

    private static String line(Change change) {
        return String.join("\t", Integer.toString(change.version()), change.digest(),
                Integer.toString(change.sizeBytes()), Long.toString(change.atMillis()), plain(change.node()),
                plain(change.by()), plain(change.how()));
    }

    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", " ");
    }

    private Optional<Change> parse(String line) {
        var fields = line.split("\t", -1);
        try {
            if (fields.length == FIELDS && fields[1].matches("[0-9a-f]+")) {
                return Optional.of(new Change(Integer.parseInt(fields[0]), fields[1], Integer.parseInt(fields[2]),
                        Long.parseLong(fields[3]), fields[4], fields[5], fields[6]));
            }
        } catch (NumberFormatException damaged) {
            // It is said below.
        }
        LOG.warn("{}: skipping a damaged entry: {}", folder.resolve(INDEX), plain(line));
        return Optional.empty();
    }
}
