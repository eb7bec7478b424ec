package org.quorate.ccsd.nodeagent.margin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.margin.Margin;
import org.quorate.system.AtomicFile;
import org.quorate.wire.Cbor;

/** The file {@code ccsd.margins}. Format 1 is one {@link Content} in CBOR. Each call may hang with the disk. */
record MarginFile(Path path, String cluster) implements MarginKeeper.Store {
    private static final int FORMAT = 1;
    /** Far more than a full book takes. */
    private static final int MOST_BYTES = 16 << 20;

    record Content(int format, String cluster, List<Margin> margins) {}

    /** The margins; none if the file is missing, or is that of another cluster. */
    @Override
    public List<Margin> read() throws IOException {
        try (var in = Files.newInputStream(path)) {
            var content = Cbor.read(in.readNBytes(MOST_BYTES), Content.class);
            if (content.format() != FORMAT || content.margins() == null) {
                throw new IOException("it has the unknown format " + content.format());
            }
            return cluster.equals(content.cluster()) ? content.margins() : List.of();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    @Override
    public void write(List<Margin> margins) throws IOException {
        Files.createDirectories(path.getParent());
        // No end of ccsd waits for a write, so one may have been cut short.
        try (var unfinished = Files.newDirectoryStream(path.getParent(), "." + path.getFileName() + ".*.new")) {
            for (var file : unfinished) {
                Files.deleteIfExists(file);
            }
        }
        AtomicFile.write(path, Cbor.write(new Content(FORMAT, cluster, margins)), 0600);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
