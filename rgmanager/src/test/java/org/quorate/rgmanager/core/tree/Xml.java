package org.quorate.rgmanager.core.tree;

import java.nio.charset.StandardCharsets;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

/** Raw elements of a text, for tests. */
public final class Xml {
    private Xml() {}

    /** The daemons' model of a text that need not be a whole cluster.conf. */
    public static ClusterConfig config(String text) {
        return ClusterConfig.despiteErrors(parse(text));
    }

    public static Element parse(String text) {
        return ClusterFile.parse(text.getBytes(StandardCharsets.UTF_8)).root()
                .orElseThrow(() -> new IllegalArgumentException(text));
    }
}
