package org.quorate.cman.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.WriteQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with this node's voting records. It is kept whole or lost whole: a node without records has no vote, which
 * is safe, while one with outdated records could help a second quorum.
 *
 * <p>Format 1 is the lines {@code format 1}, {@code cluster NAME} and {@code node NAME}, then {@link VotingText}, then
 * {@code crc32c HEX} of all that. It is only read. Format 2 also has the records' notes, and after the node's name the
 * line {@code inode NUMBER NANOSECONDS}, by which a copy from a backup is known; see {@link FileIdentity}.
 */
public final class VotingFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(VotingFile.class);
    private static final String FORMAT_1 = "format 1\n";
    private static final String FORMAT_2 = "format 2\n";
    private static final String CHECKSUM = "crc32c ";
    /** Far more than 128 nodes need. */
    private static final int MOST_BYTES = 4 << 20;

    private final Path file;
    private final String owner;
    private final Consumer<String> fails;
    private final WriteQueue disk;

    /**
     * Opens the file of this node in this cluster.
     *
     * @param fails is told when the disk hangs, or neither takes new records nor gives up the old ones
     */
    public VotingFile(Paths paths, String cluster, NodeName node, Consumer<String> fails) {
        this.fails = fails;
        file = paths.stateFolder().resolve("cmand.votes");
        owner = "cluster " + cluster + "\nnode " + node + "\n";
        disk = WriteQueue.open("cmand-votes", WriteQueue.LIMIT, fails);
    }

    /** Reads the records. If there are none to use, it logs one line with the reason. */
    public VotingHistory read() {
        String why;
        try (var in = Files.newInputStream(file)) {
            var text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
            var body = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
            boolean intact = text.equals(sealed(body));
            var format = body.startsWith(FORMAT_2) ? FORMAT_2 : FORMAT_1;
            var identities = format.equals(FORMAT_2) ? FileIdentity.linesFor(file) : List.of("");
            var header = identities.stream().map(line -> format + owner + line).filter(body::startsWith).findFirst();
            var history = header.filter(_ -> intact).flatMap(one -> VotingText.parse(body.substring(one.length())));
            if (history.isPresent()) {
                return history.get();
            }
            why = !intact || header.isPresent() ? "is damaged"
                    : body.startsWith(format + owner) ? "was copied or restored, and may be outdated"
                    : body.startsWith(format) ? "belongs to another node or cluster" : "has an unknown format";
        } catch (NoSuchFileException _) {
            LOG.info("{}", withoutVote("does not exist"));
            return VotingHistory.BLANK;
        } catch (IOException unreadable) {
            why = "cannot be read (" + unreadable.getMessage() + ")";
        }
        LOG.warn("{}", withoutVote(why));
        return VotingHistory.BLANK;
    }

    private String withoutVote(String why) {
        return file + " " + why + ": in a cluster that has run before, this node has no vote until it joins quorate"
                + " members, or all other nodes have joined or are off, or 'cman_tool expected' is run";
    }

    /**
     * Replaces the records.
     *
     * @param done is called when no later start can find older ones
     */
    public void store(VotingHistory history, Runnable done) {
        disk.write(file, () -> replace(history), failure -> failure.ifPresentOrElse(why -> fails.accept(
                file + ": cannot be written or removed, so this node cannot vote safely: " + why.getMessage()), done));
    }

    /** A full disk must not stop a failover. Memory serves as well while cmand runs, and then the file is lost. */
    private void replace(VotingHistory history) throws IOException {
        if (history.isBlank()) {
            remove();
            return;
        }
        try {
            AtomicFile.write(file, fresh -> sealed(FORMAT_2 + owner + FileIdentity.ofNew(fresh).line()
                    + VotingText.write(history)).getBytes(StandardCharsets.UTF_8), 0600);
        } catch (IOException refused) {
            remove();
            LOG.warn("{}: cannot write ({}); if this node restarts now, it has no vote until it joins quorate members",
                    file, refused.getMessage());
        }
    }

    private void remove() throws IOException {
        Files.deleteIfExists(file);
        try (var folder = FileChannel.open(file.getParent())) {
            folder.force(true);
        }
    }

    private static String sealed(String body) {
        var crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return body + CHECKSUM + Long.toHexString(crc.getValue()) + "\n";
    }

    /** Ends once the records are on the disk. */
    @Override
    public void close() {
        disk.close();
    }
}
