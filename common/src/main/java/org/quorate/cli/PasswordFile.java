package org.quorate.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file whose first line is a password, as editors save it: UTF-8, or UTF-16 with a byte order mark. */
public final class PasswordFile {
    private static final int MOST_BYTES = 64 * 1024;

    private PasswordFile() {}

    /**
     * Reads the password, without byte order mark and line end.
     *
     * @throws IOException with one line that names the file and the cause
     */
    public static String read(Path file) throws IOException {
        return lines(file).getFirst();
    }

    /**
     * Reads all lines, of which there is at least one.
     *
     * @throws IOException with one line that names the file and the cause
     */
    public static List<String> lines(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new IOException("the file is larger than " + MOST_BYTES / 1024 + " KiB");
            }
            return decode(bytes);
        } catch (IOException failed) {
            throw new IOException("cannot read a password from " + file + ": " + switch (failed) {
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
