package org.quorate.tools.admin.config;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.xml.XmlFault;
import org.quorate.config.xml.XmlText;

/** The comment at the end of a copy of cluster.conf. It names the version that was copied; a template has none. */
final class CopyMark {
    private static final Pattern MARK = Pattern.compile("<!-- quorate: copy of version (\\d{1,10})\\b[^>]*-->\\r?\\n?");

    private CopyMark() {}

    /** A copy of this version. It is the same on all nodes and at all times, so that scripts can compare copies. */
    static byte[] add(byte[] file, int version) {
        return rewritten(file, "<!-- quorate: copy of version " + version
                + "; without this comment, applying it undoes later changes -->\n");
    }

    static byte[] remove(byte[] file) {
        return rewritten(file, "");
    }

    /** The version that a file is a copy of. */
    static Optional<Long> in(byte[] file) {
        return MARK.matcher(XmlText.readable(file)).results().map(mark -> Long.valueOf(mark.group(1))).findFirst();
    }

    private static byte[] rewritten(byte[] file, String ending) {
        if (ending.isEmpty() && in(file).isEmpty()) {
            return file;
        }
        try {
            var source = XmlText.decode(file);
            var bytes = new ByteArrayOutputStream();
            bytes.write(file, 0, source.mark());
            bytes.writeBytes((MARK.matcher(source.text()).replaceAll("") + ending).getBytes(source.charset()));
            return bytes.toByteArray();
        } catch (XmlFault undecodable) {
            // The validator reports it.
            return file;
        }
    }
}
