package org.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;

/** The files that each release has written. They are in {@code testing/stored}; docs/dev/releasing.md lists them. */
public final class StoredFiles {
    private static final String PACKED = ".gz";

    private StoredFiles() {}

    /**
     * Copies one folder of a release, and unpacks what is packed. Only the owner can read the copies, as keys need it.
     *
     * @param part such as {@code a}, which is the root of the first node
     * @return the target
     */
    public static Path copy(String release, String part, Path target) throws IOException {
        var source = SourceTree.at("testing/stored").resolve(release, part);
        try (var files = Files.walk(source)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                String name = source.relativize(file).toString();
                boolean packed = name.endsWith(PACKED);
                var copy = target.resolve(packed ? name.substring(0, name.length() - PACKED.length()) : name);
                Files.createDirectories(copy.getParent());
                try (var in = Files.newInputStream(file)) {
                    Files.write(copy, (packed ? new GZIPInputStream(in) : in).readAllBytes());
                }
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
            }
        }
        return target;
    }

    /**
     * Makes a copy of {@code cmand.votes} pass for the original. Format 2 names the file's inode, so that a restored
     * backup gives no vote. Only that line and the checksum change.
     */
    public static void adoptVotes(Path file) throws IOException {
        String text = Files.readString(file);
        String body = text.substring(0, text.lastIndexOf("crc32c "));
        assertEquals(text, sealed(body), "the checksum of the release");
        // Where the file system keeps no time of creation, Java gives that of the last modification.
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        long born = ((FileTime) Files.getAttribute(file, "creationTime")).to(TimeUnit.NANOSECONDS);
        String inode = "inode " + Files.getAttribute(file, "unix:ino") + " " + born;
        Files.writeString(file, sealed(body.replaceFirst("(?m)^inode \\d+ \\d+$", inode)));
    }

    private static String sealed(String body) {
        var crc = new CRC32C();
        crc.update(body.getBytes(UTF_8));
        return body + "crc32c " + Long.toHexString(crc.getValue()) + "\n";
    }
}
