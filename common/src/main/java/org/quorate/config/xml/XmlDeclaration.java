package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.nio.charset.Charset;
import java.util.regex.Pattern;

/**
 * Repairs a pasted file in which white space precedes {@code <?xml}, or that has {@link PastedBlanks}. XML forbids
 * both, and earlier releases refuse them.
 */
public final class XmlDeclaration {
    private static final int HEAD_BYTES = 4096;
    private static final Pattern MISPLACED =
            Pattern.compile("(\uFEFF|\u00EF\u00BB\u00BF|)([ \t\r\n]+)(<\\?xml\\s[^>]*\\?>)");

    private XmlDeclaration() {}

    /** The repaired file. The white space goes behind the declaration, so that every element keeps its position. */
    public static byte[] movedToStart(byte[] pasted) {
        byte[] file = PastedBlanks.replaced(pasted);
        var charset = markupCharset(file);
        var head = MISPLACED.matcher(new String(file, 0, Math.min(file.length, HEAD_BYTES), charset));
        if (!head.lookingAt()) {
            return file;
        }
        byte[] swapped = (head.group(1) + head.group(3) + head.group(2)).getBytes(charset);
        byte[] repaired = file.clone();
        System.arraycopy(swapped, 0, repaired, 0, swapped.length);
        return repaired;
    }

    private static Charset markupCharset(byte[] file) {
        return switch (file.length == 0 ? 0 : file[0] & 0xFF) {
            case 0xFE -> UTF_16BE;
            case 0xFF -> UTF_16LE;
            default -> ISO_8859_1;
        };
    }
}
