package org.quorate.system;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * The modes of logs, which may quote secrets: their owner and their group can read them, other users cannot. The group
 * is the administrator's choice and is never changed. A new log gets the group of its folder.
 */
public final class LogAccess {
    private static final String MODE = "unix:mode";
    private static final int FILE_MODE = 0640;
    private static final int INHERIT_GROUP = 02000;
    private static final int FOLDER_MODE = INHERIT_GROUP | 0750;
    private static final int ALL_BITS = 07777;
    private static final int OTHERS = 07;
    /** What logrotate and {@link LogLimit} append to a log's name. */
    private static final String COPY = "([.-][0-9][0-9_-]*|\\.cut)(\\.(gz|bz2|xz|zst))?";

    private LogAccess() {}

    /** Closes the cluster's own log folder and the files in it to other users. It is created if it is missing. */
    public static void restrictFolder(Path folder) throws IOException {
        createFolder(folder);
        int mode = (int) Files.getAttribute(folder, MODE) & ALL_BITS;
        int wanted = (mode & ~OTHERS) | INHERIT_GROUP;
        if (mode != wanted) {
            Files.setAttribute(folder, MODE, wanted);
        }
        restrictFiles(folder, _ -> true);
    }

    /** Creates a missing folder for logs. One that exists keeps its mode, since other programs may use it too. */
    public static void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Files.createDirectories(folder.toAbsolutePath().getParent());
        try {
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rwxr-x---")));
            Files.setAttribute(folder, MODE, FOLDER_MODE);
        } catch (FileAlreadyExistsException raced) {
            // Another daemon was first, unless it is no folder.
            Files.createDirectories(folder);
        }
    }

    /** Creates a log and its folder if they are missing. The umask has no effect. */
    public static void create(Path file) throws IOException {
        createFolder(file.toAbsolutePath().getParent());
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
            Files.setAttribute(file, MODE, FILE_MODE, LinkOption.NOFOLLOW_LINKS);
        } catch (FileAlreadyExistsException exists) {
            if (Files.isSymbolicLink(file) && Files.notExists(file)) {
                create(file.resolveSibling(Files.readSymbolicLink(file)));
            }
        }
    }

    /**
     * {@link #create}, and closes an existing log and its rotated copies to other users, in whatever folder they are.
     * A log whose mode cannot be changed, as on a file system without modes, can still be written.
     */
    public static void prepare(Path file) throws IOException {
        create(file);
        if (Files.isRegularFile(file)) {
            try {
                Path real = file.toRealPath();
                restrict(real);
                restrictFiles(real.getParent(),
                        Pattern.compile(Pattern.quote(real.getFileName().toString()) + COPY).asMatchPredicate());
            } catch (IOException unchangeable) {
                LoggerFactory.getLogger(LogAccess.class).warn("cannot close {} and its copies to other users: {}; run"
                        + " chmod o= on them", file, unchangeable.toString());
            }
        }
    }

    private static void restrictFiles(Path folder, Predicate<String> names) throws IOException {
        try (var files = Files.newDirectoryStream(folder, file -> names.test(file.getFileName().toString()))) {
            for (Path file : files) {
                restrict(file);
            }
        } catch (DirectoryIteratorException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** Leaves links and devices alone, and a file that was rotated away meanwhile. */
    private static void restrict(Path file) throws IOException {
        try {
            int mode = (int) Files.getAttribute(file, MODE, LinkOption.NOFOLLOW_LINKS) & ALL_BITS;
            if ((mode & OTHERS) != 0 && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.setAttribute(file, MODE, mode & ~OTHERS, LinkOption.NOFOLLOW_LINKS);
            }
        } catch (NoSuchFileException _) {
            // Nothing is left to read.
        }
    }
}
