package org.quorate.wire.peer;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.system.AtomicFile;
import org.quorate.wire.peer.ClusterKeyException.Reason;

/**
 * The cluster keys on the disk. During a change, {@code authkey-change} stands beside {@code authkey}. Its format 1 has
 * the lines {@code format 1}, {@code old BASE64} and {@code new BASE64}. It counts only while {@code authkey} is one of
 * the two, so copying any other key to a node is enough. Each step of a change writes or removes one file.
 *
 * @param authKey the path of {@code authkey}
 */
public record KeyFiles(Path authKey) {
    private static final int MODE = 0400;
    private static final int MOST_BYTES = 16 * 1024;
    private static final Pattern FORMAT = Pattern.compile("format 1\\s+old (\\S+)\\s+new (\\S+)\\s*");

    /** The file that exists during a change. */
    public Path change() {
        return authKey.resolveSibling(authKey.getFileName() + "-change");
    }

    /**
     * Reads the keys.
     *
     * @throws ClusterKeyException if there is none, or a file is unusable
     */
    public HeldKeys read() throws ClusterKeyException {
        var both = readChange();
        var current = ClusterKey.read(authKey);
        return both.filter(keys -> keys.contains(current))
                .map(keys -> new HeldKeys(keys.getFirst(), keys.getLast(), keys.getLast().equals(current)))
                .orElseGet(() -> HeldKeys.of(current));
    }

    private Optional<List<ClusterKey>> readChange() throws ClusterKeyException {
        if (!Files.exists(change())) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(change())) {
            var found = FORMAT.matcher(new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1));
            if (!found.matches()) {
                throw unusable("it is damaged, or from a later version");
            }
            return Optional.of(List.of(decode(found.group(1)), decode(found.group(2))));
        } catch (NoSuchFileException justFinished) {
            return Optional.empty();
        } catch (IllegalArgumentException damaged) {
            throw unusable("it is damaged");
        } catch (IOException unreadable) {
            throw unusable(unreadable.getMessage());
        }
    }

    private ClusterKeyException unusable(String why) {
        return new ClusterKeyException(Reason.UNUSABLE, change() + ": cannot read the unfinished change of the cluster"
                + " key: " + why + "; remove the file, and copy " + authKey + " from a member");
    }

    /** Stores the outcome of one step. Both files are on the disk afterwards, also if nothing has changed. */
    public void store(HeldKeys before, HeldKeys after) throws IOException {
        if (!after.current().equals(before.current())) {
            AtomicFile.write(authKey, after.current().bytes(), MODE);
        } else if (after.all().size() == 1) {
            Files.deleteIfExists(change());
        } else if (!after.equals(before)) {
            String text = "format 1\nold " + encode(after.oldest()) + "\nnew " + encode(after.newest()) + "\n";
            AtomicFile.write(change(), text.getBytes(StandardCharsets.US_ASCII), MODE);
        }
        try (var folder = FileChannel.open(authKey.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            folder.force(true);
        }
    }

    private static ClusterKey decode(String base64) {
        return ClusterKey.of(Base64.getDecoder().decode(base64));
    }

    private static String encode(ClusterKey key) {
        return Base64.getEncoder().encodeToString(key.bytes());
    }
}
