package org.quorate.agents;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

/** The XML that a resource agent prints as its metadata. */
public final class MetaDataText {
    private MetaDataText() {}

    /**
     * The root element; empty if there is no well-formed text.
     *
     * @param printed a letter for each byte, as {@link MetaDataQuery} gives it
     */
    public static Optional<Element> parse(String printed) {
        return ClusterFile.rootAfterDoctype(printed.getBytes(StandardCharsets.ISO_8859_1));
    }
}
