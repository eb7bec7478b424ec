package org.quorate.postgres.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.system.AtomicFile;

/** Small text files that may be absent. */
public final class TextFiles {
    private TextFiles() {}

    /** The content; empty if the file cannot be read, as when its process has just ended. */
    public static String read(Path file) {
        try (var in = new FileInputStream(file.toFile())) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /** Replaces a file durably, for its owner alone. */
    public static void write(Path file, String text) throws IOException {
        // A fixed name, so that crashes leave at most one such file in the data directory.
        var fresh = file.resolveSibling(file.getFileName() + ".new");
        try (var out = new FileOutputStream(fresh.toFile())) {
            out.write(text.getBytes(UTF_8));
            out.getFD().sync();
        }
        AtomicFile.rename(fresh, file);
    }

    /** The same unless it has this content. Returns whether it has changed. */
    public static boolean update(Path file, String text) throws IOException {
        if (Files.exists(file) && read(file).equals(text)) {
            return false;
        }
        write(file, text);
        return true;
    }

    /** Makes a file durable, or the names in a directory. */
    public static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /** The names in a directory; none if it does not exist. */
    public static List<String> names(Path directory) throws IOException {
        String[] names = directory.toFile().list();
        if (names == null && Files.exists(directory)) {
            throw new IOException("cannot read the directory " + directory);
        }
        return names == null ? List.of() : List.of(names);
    }
}
