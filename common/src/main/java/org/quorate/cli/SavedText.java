package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;

/** Small text files as editors and shells save them. */
public final class SavedText {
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
}
