package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.UUID;

/** Turns names from cluster.conf into parts of file names, such that different names stay different. */
public final class FileNames {
    /** Leaves room for a prefix and for the suffixes of rotation within the 255 bytes of a file name. */
    private static final int MOST_BYTES = 160;
    private static final int DIGEST_LETTERS = 32;
    /** Without a UTF-8 locale, Java cannot name a file in other scripts. */
    private static final boolean ANY_SCRIPT = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));

    private FileNames() {}

    /** Keeps letters and digits of all scripts and {@code ._-}, and writes each other byte as {@code %XX}. */
    public static String of(String name) {
        var escaped = new StringBuilder();
        for (int letter : name.codePoints().toArray()) {
            String text = Character.toString(letter);
            boolean kept = Character.isLetterOrDigit(letter) && (letter < 128 || ANY_SCRIPT) || "._-".contains(text);
            escaped.append(kept ? text
                    : HexFormat.of().withPrefix("%").withUpperCase().formatHex(text.getBytes(UTF_8)));
        }
        return within(MOST_BYTES, escaped.toString());
    }

    /** The name itself if it fits, or else its beginning, {@code ~} and a digest of the whole. */
    public static String within(int bytes, String name) {
        byte[] whole = name.getBytes(UTF_8);
        if (whole.length <= bytes) {
            return name;
        }
        return new String(whole, 0, bytes - DIGEST_LETTERS - 1, UTF_8).replace("\uFFFD", "") + "~"
                + UUID.nameUUIDFromBytes(whole).toString().replace("-", "");
    }
}
