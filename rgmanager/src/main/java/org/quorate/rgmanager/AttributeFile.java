package org.quorate.rgmanager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.wire.Cbor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node attributes that last forever, on this node's disk. Format 1 is the record {@code Content} in CBOR. */
public record AttributeFile(Path path, String cluster) {
    private static final Logger LOG = LoggerFactory.getLogger(AttributeFile.class);
    private static final int FORMAT = 1;
    private static final int MODE = 0600;

    private record Content(int format, String cluster, StoredAttributes attributes) {}

    /** That of this node. */
    public static AttributeFile of(Paths paths, String cluster) {
        return new AttributeFile(paths.stateFolder().resolve("rgmanager.attributes"), cluster);
    }

    /** What cannot be read counts as nothing, like a new node's: the others' copies are newer then. */
    public StoredAttributes read() {
        try {
            var content = Cbor.read(Files.readAllBytes(path), Content.class);
            if (content.format() == FORMAT && cluster.equals(content.cluster()) && content.attributes() != null) {
                return content.attributes();
            }
            LOG.warn("ignoring {}: it is of another cluster, or of a later release", path);
        } catch (NoSuchFileException never) {
            LOG.debug("no node attributes are stored");
        } catch (IOException unreadable) {
            LOG.warn("ignoring {}: {}; the other nodes' attributes are used", path, unreadable.getMessage());
        }
        return StoredAttributes.NONE;
    }

    void write(StoredAttributes attributes) throws IOException {
        AtomicFile.write(path, Cbor.write(new Content(FORMAT, cluster, attributes)), MODE);
    }
}
