package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;

/**
 * An XML file as text, in the encoding that the parser finds. Edits need the text, and so do the places of attributes
 * and of a wrong byte, which the parser does not tell.
 *
 * @param text    without a byte order mark
 * @param charset its encoding in the file
 * @param mark    bytes of the byte order mark; 0 where there is none
 */
public record XmlText(String text, Charset charset, int mark) {
    private static final String MARK = "\uFEFF";

    /** Decodes a file, which need not be well-formed. */
    public static XmlText decode(byte[] file) throws XmlFault {
        byte[] bytes = XmlDeclaration.movedToStart(file);
        var decoded = of(bytes);
        // A malformed declaration is left to XmlTree, which knows the common slips.
        var declared = XmlDeclaration.encoding(decoded.text);
        if (declared.isPresent()) {
            decoded.refuseOtherEncoding(declared.get());
        }
        decoded.refuseWrongByte(bytes);
        return decoded;
    }

    /** The text of a file to show or search, with U+FFFD for each wrong byte. */
    public static String readable(byte[] file) {
        return of(XmlDeclaration.movedToStart(file)).text;
    }

    /** The encoding in which a text is to be saved: the one that it declares, or else UTF-8. */
    public static Charset declaredIn(String text) {
        byte[] head = text.substring(0, Math.min(text.length(), XmlDeclaration.HEAD_BYTES)).getBytes(UTF_8);
        return XmlDeclaration.encoding(readable(head)).map(name -> Charset.forName(name, UTF_8)).orElse(UTF_8);
    }

    private static XmlText of(byte[] bytes) {
        var charset = XmlDeclaration.charset(bytes);
        int mark = XmlDeclaration.head(bytes, charset).startsWith(MARK) ? MARK.getBytes(charset).length : 0;
        return new XmlText(new String(bytes, mark, bytes.length - mark, charset), charset, mark);
    }

    private void refuseOtherEncoding(String name) throws XmlFault {
        var declared = Charset.forName(name, null);
        if (declared == null || !family(declared).equals(family(charset))) {
            throw new XmlFault(new Location(1, 1), "xml-syntax", "not well-formed XML: encoding " + Problem.quoted(name)
                    + (declared == null ? " is not known" : " is declared, but the file has another encoding"),
                    "save the file as UTF-8");
        }
    }

    /** The name without the order of bytes, which a declaration need not state. */
    private static String family(Charset charset) {
        return charset.name().replace("BE", "").replace("LE", "");
    }

    private void refuseWrongByte(byte[] bytes) throws XmlFault {
        // A wrong byte has become U+FFFD. This spares most files a further copy.
        if (text.indexOf('\uFFFD') < 0) {
            return;
        }
        var in = ByteBuffer.wrap(bytes, mark, bytes.length - mark);
        var out = CharBuffer.allocate(text.length() + 1);
        if (charset.newDecoder().decode(in, out, true).isError()) {
            throw new XmlFault(new LineIndex(text).at(out.position()), "xml-syntax",
                    String.format("not well-formed XML: byte 0x%02X is not %s", in.get(), charset.name()),
                    "save the file as UTF-8, or declare its actual encoding");
        }
    }
}
