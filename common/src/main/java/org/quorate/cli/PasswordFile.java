package org.quorate.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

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
        try (var in = Files.newInputStream(file)) {
            return firstLine(in.readNBytes(MOST_BYTES));
        } catch (IOException failed) {
            throw new IOException("cannot read a password from " + file + ": " + switch (failed) {
                case NoSuchFileException _ -> "no such file";
                case AccessDeniedException _ -> "permission denied";
                case CharacterCodingException _ -> "it is not UTF-8; save it as UTF-8";
                default -> failed.getMessage();
            }, failed);
        }
    }

    private static String firstLine(byte[] bytes) throws IOException {
        String text = SavedText.charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        if (text.indexOf(0) >= 0) {
            throw new CharacterCodingException();
        }
        return text.substring(text.startsWith("\uFEFF") ? 1 : 0).lines().findFirst()
                .orElseThrow(() -> new IOException("the file is empty"));
    }
}
