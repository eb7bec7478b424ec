package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** A gzip-compressed tar archive whose files belong to root. */
final class TarFormat {
    private TarFormat() {}

    static byte[] bytes(Payload payload, Instant time) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes, 1 << 16), UTF_8.name())) {
            // dpkg does not read pax headers.
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (var entry : payload.entries().entrySet()) {
                tar.putArchiveEntry(header("." + entry.getKey(), entry.getValue(), time));
                if (entry.getValue() instanceof Payload.File file) {
                    tar.write(file.bytes());
                }
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static TarArchiveEntry header(String name, Payload.Entry entry, Instant time) {
        TarArchiveEntry header;
        switch (entry) {
            case Payload.Directory _ -> header = new TarArchiveEntry(name + "/");
            case Payload.Link(String target) -> {
                header = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
                header.setLinkName(target);
            }
            case Payload.File file -> {
                header = new TarArchiveEntry(name);
                header.setSize(file.bytes().length);
            }
        }
        header.setMode(entry.mode());
        header.setNames("root", "root");
        header.setModTime(FileTime.from(time));
        return header;
    }
}
