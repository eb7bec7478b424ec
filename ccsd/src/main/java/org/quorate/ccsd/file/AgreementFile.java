package org.quorate.ccsd.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/**
 * The record of the last configuration that this node agreed on with a quorate cluster: the whole configuration with
 * the epoch, in one file, so that neither is ever there without the other. cluster.conf itself may be in somebody's
 * editor.
 *
 * <p>Three lines of text (the format's number, the epoch, an empty one) stand before the bytes of the configuration.
 */
public final class AgreementFile {
    private static final String FORMAT = "quorate agreement, format ";
    private static final int NUMBER = 1;
    private static final Pattern HEAD = Pattern.compile("\\A" + FORMAT + "(\\d{1,9})\n(?:epoch (\\d{1,18})\n\n)?");
    private static final int LONGEST_HEAD = 80;

    /** Like cluster.conf itself: it holds passwords. */
    private static final int MODE = 0640;

    private final Path file;
    private final Path next;
    /** Digest of what lies in {@link #next}; empty when nothing of use does. */
    private String prepared = "";

    /** A configuration with the agreement that it rests on. */
    public record Agreed(Document document, Basis basis) {}

    public AgreementFile(Paths paths) {
        this.file = paths.historyFolder().resolve("agreed");
        this.next = paths.historyFolder().resolve("agreed-next");
    }

    /** Puts the next agreement beside the present one; {@link #confirm} then needs no room on the disk. */
    public void prepare(Document document, long epoch) throws IOException {
        prepared = "";
        Files.createDirectories(next.getParent());
        // What is torn by a power failure is never read: only this process knows that it is whole.
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
        try (var out = FileChannel.open(next, StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.wrap(bytes(document, epoch));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        prepared = document.candidate().digest();
    }

    /** The cluster has agreed on what was prepared, or on this where nothing was. */
    public void confirm(Document document, long epoch) throws IOException {
        if (prepared.equals(document.candidate().digest())) {
            prepared = "";
            AtomicFile.rename(next, file);
        } else {
            record(document, epoch);
        }
    }

    /** The cluster has agreed on this. */
    public void record(Document document, long epoch) throws IOException {
        Files.createDirectories(file.getParent());
        AtomicFile.write(file, bytes(document, epoch), MODE);
    }

    private static byte[] bytes(Document document, long epoch) {
        byte[] head = (FORMAT + NUMBER + "\nepoch " + epoch + "\n\n").getBytes(StandardCharsets.US_ASCII);
        byte[] bytes = new byte[head.length + document.bytes().length];
        System.arraycopy(head, 0, bytes, 0, head.length);
        System.arraycopy(document.bytes(), 0, bytes, head.length, document.bytes().length);
        return bytes;
    }

    /**
     * The last agreement; nothing where there was none yet, as where an older ccsd ran.
     *
     * @throws IOException when it cannot be read, or is damaged
     */
    public Optional<Agreed> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        byte[] bytes = Files.readAllBytes(file);
        var head = HEAD.matcher(new String(bytes, 0, Math.min(bytes.length, LONGEST_HEAD),
                StandardCharsets.ISO_8859_1));
        if (!head.find()) {
            throw new IOException(file + ": not a valid agreement record");
        }
        if (Integer.parseInt(head.group(1)) != NUMBER || head.group(2) == null) {
            throw new IOException(file + ": has format " + head.group(1) + ", this ccsd reads format " + NUMBER);
        }
        var document = new byte[bytes.length - head.end()];
        System.arraycopy(bytes, head.end(), document, 0, document.length);
        try {
            return Optional.of(new Agreed(Document.of(document, file.toString()),
                    new Basis(Long.parseLong(head.group(2)), true)));
        } catch (UnusableException damaged) {
            throw new IOException(damaged.getMessage(), damaged);
        }
    }
}
