package org.quorate.cman.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The marks of a file that no copy of it has. The inode number alone would often fit a restored copy: a file that is
 * replaced again and again takes turns between two numbers.
 *
 * @param inode its inode number
 * @param born  the time of its creation in nanoseconds since 1970; 0 where the file system keeps none
 */
record FileIdentity(long inode, long born) {
    private static final FileTime NEVER = FileTime.fromMillis(0);

    /** The identity of a new file. It changes its time of modification, which Java gives for an unknown creation. */
    static FileIdentity ofNew(Path file) throws IOException {
        Files.setLastModifiedTime(file, NEVER);
        return of(file);
    }

    private static FileIdentity of(Path file) throws IOException {
        var attributes = Files.readAttributes(file, "unix:ino,creationTime");
        return new FileIdentity((Long) attributes.get("ino"),
                ((FileTime) attributes.get("creationTime")).to(TimeUnit.NANOSECONDS));
    }

    /** The lines of which one is in a file that has not been copied. */
    static List<String> linesFor(Path file) throws IOException {
        var found = of(file);
        return List.of(found.line(), new FileIdentity(found.inode, 0).line());
    }

    String line() {
        return "inode " + inode + " " + born + "\n";
    }
}
