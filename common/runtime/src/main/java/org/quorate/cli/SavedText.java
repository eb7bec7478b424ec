package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Small text files in UTF-8, as editors and shells save them. */
public final class SavedText {
    private static final int MOST_BYTES = 64 * 1024;

    private SavedText() {}

    /** The text of a key or certificate, without invisible characters, and with plain spaces for all others. */
    public static String plain(byte[] bytes) {
        return new String(bytes, UTF_8).replaceAll("\\p{Cf}", "").replaceAll("\\p{Zs}", " ");
    }

    /**
     * The text of a file, without its byte order mark.
     *
     * @throws CharacterCodingException if it is not text in UTF-8
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        if (text.indexOf(0) >= 0) {
            throw new CharacterCodingException();
        }
        return text.substring(text.startsWith("\uFEFF") ? 1 : 0);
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
            return Optional.of(decode(bytes).lines().toList()).filter(lines -> !lines.isEmpty())
                    .orElseThrow(() -> new IOException("the file is empty"));
        } catch (IOException failed) {
            throw new IOException("cannot read " + what + " from " + file + ": " + switch (failed) {
                case NoSuchFileException _ -> "no such file";
                case AccessDeniedException _ -> "permission denied";
                case CharacterCodingException _ -> "it is not UTF-8; save it as UTF-8";
                default -> failed.getMessage();
            }, failed);
        }
    }
}
