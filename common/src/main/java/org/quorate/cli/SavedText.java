package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Small text files as editors and shells save them. */
public final class SavedText {
    private static final int MOST_BYTES = 64 * 1024;

    private SavedText() {}

    /** UTF-16 after its byte order mark, else UTF-8. */
    static Charset charsetOf(byte[] bytes) {
        // Neither byte occurs in UTF-8.
        return bytes.length > 0 && (bytes[0] == (byte) 0xFE || bytes[0] == (byte) 0xFF) ? UTF_16 : UTF_8;
    }

    /** The text of a key or certificate, without invisible characters, and with plain spaces for all others. */
    public static String plain(byte[] bytes) {
        return new String(bytes, charsetOf(bytes)).replaceAll("\\p{Cf}", "").replaceAll("\\p{Zs}", " ");
    }

    /**
     * Reads all lines of a small file, of which there is at least one, without byte order mark and line ends.
     *
     * @param what the content, for the message: "cannot read {@code what} from"
     * @throws IOException with one line that names the file and the cause
     */
    public static List<String> lines(Path file, String what) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new IOException("the file is larger than " + MOST_BYTES / 1024 + " KiB");
            }
            return decode(bytes);
        } catch (IOException failed) {
            throw new IOException("cannot read " + what + " from " + file + ": " + switch (failed) {
                case NoSuchFileException _ -> "no such file";
                case AccessDeniedException _ -> "permission denied";
                case CharacterCodingException _ -> "it is not UTF-8; save it as UTF-8";
                default -> failed.getMessage();
            }, failed);
        }
    }

    private static List<String> decode(byte[] bytes) throws IOException {
        String text = SavedText.charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        if (text.indexOf(0) >= 0) {
            throw new CharacterCodingException();
        }
        return Optional.of(text.substring(text.startsWith("\uFEFF") ? 1 : 0).lines().toList())
                .filter(lines -> !lines.isEmpty())
                .orElseThrow(() -> new IOException("the file is empty"));
    }
}
