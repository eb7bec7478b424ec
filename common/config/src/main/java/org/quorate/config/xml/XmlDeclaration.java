package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;

/** The start of an XML file: the encoding that the parser finds there, and the repair of a pasted file. */
public final class XmlDeclaration {
    static final int HEAD_BYTES = 4096;
    private static final int FIRST_BYTES = 4;
    private static final Pattern DECLARATION = Pattern.compile("(\uFEFF?)([ \t\r\n]*)(<\\?xml\\s[^>]*\\?>)");
    /** Its readers never get beyond the declaration, so it collects no names and can be shared. */
    private static final XMLInputFactory PARSER = XMLInputFactory.newFactory();

    private XmlDeclaration() {}

    /**
     * Repairs a file in which white space precedes {@code <?xml}, or that has {@link PastedBlanks}; XML forbids both.
     * The digest of a configuration is that of the result, so it must be the same in every release.
     */
    public static byte[] movedToStart(byte[] pasted) {
        byte[] moved = moved(pasted);
        byte[] spaced = PastedBlanks.replaced(pasted);
        // In another encoding, the bytes of such a blank may be part of a name.
        return spaced.length == pasted.length || !charset(moved).equals(UTF_8) ? moved : moved(spaced);
    }

    /** The white space goes behind the declaration, so that every element keeps its position. */
    private static byte[] moved(byte[] file) {
        var charset = charset(file);
        var head = DECLARATION.matcher(head(file, charset));
        if (!head.lookingAt() || head.group(2).isEmpty() || head.group(3).contains("\uFFFD")) {
            return file;
        }
        byte[] swapped = (head.group(1) + head.group(3) + head.group(2)).getBytes(charset);
        byte[] repaired = file.clone();
        System.arraycopy(swapped, 0, repaired, 0, swapped.length);
        return repaired;
    }

    /**
     * The encoding of a file: that of its first bytes, or the one that it declares if it can have that. The parser is
     * asked for each alone, because it would believe a declaration that contradicts the byte order mark, and lacks
     * names that Java knows, such as CP936.
     */
    static Charset charset(byte[] file) {
        var first = byFirstBytes(file);
        return encoding(head(file, first)).map(name -> Charset.forName(name, first))
                .filter(declared -> first.equals(UTF_8) && DECLARATION.matcher(head(file, declared)).lookingAt())
                .orElse(first);
    }

    private static Charset byFirstBytes(byte[] file) {
        // XML demands that UTF-16 has a mark or a declaration, but a stored file with neither must still open.
        if (file.length > 1 && (file[0] == '<' && file[1] == 0 || file[0] == 0 && file[1] == '<')) {
            return file[0] == 0 ? UTF_16BE : UTF_16LE;
        }
        try {
            var xml = PARSER.createXMLStreamReader(new ByteArrayInputStream(file, 0, FIRST_BYTES));
            var charset = Charset.forName(xml.getEncoding());
            xml.close();
            return charset;
        } catch (XMLStreamException noText) {
            // XML's default, in which the wrong byte is then reported.
            return UTF_8;
        }
    }

    /** The name of the encoding in the declaration of a text. Empty if there is none, or that is malformed. */
    static Optional<String> encoding(String text) {
        try {
            var xml = PARSER.createXMLStreamReader(new StringReader(text));
            var name = Optional.ofNullable(xml.getCharacterEncodingScheme());
            xml.close();
            return name;
        } catch (XMLStreamException malformed) {
            return Optional.empty();
        }
    }

    static String head(byte[] file, Charset charset) {
        return new String(file, 0, Math.min(file.length, HEAD_BYTES), charset);
    }
}
