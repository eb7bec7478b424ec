package org.quorate.postgres.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.postgres.host.TextFiles;

/**
 * The file that was last written in each tablespace of a stopped server. Older files that are put back below a
 * tablespace's stamp lack it, or have it with an earlier time.
 *
 * <p>Format 1 of the note has the lines {@code 1}, then the stamp of the moment, and then for each tablespace the
 * time in milliseconds and the file's path.
 */
record NewestFiles(Path data) {
    private static final String FILE = "pgsql_tmp.quorate-newest";
    private static final String FORMAT = "1";
    private static final long SECOND_MILLIS = 1000;

    /** Notes those of these directories, once their server has stopped. */
    void note(Collection<Path> folders, String stamp) throws IOException {
        var text = new StringBuilder(FORMAT + "\n" + stamp + "\n");
        for (var folder : folders) {
            try (Stream<Path> files = Files.find(folder, 2, (_, attributes) -> attributes.isRegularFile())) {
                files.filter(file -> file.getFileName().toString().matches("[0-9]+(\\.[0-9]+)?"))
                        .filter(file -> !isUnlogged(file))
                        .max(Comparator.comparingLong(NewestFiles::millisOf))
                        .ifPresent(file -> text.append(millisOf(file)).append(' ').append(file).append('\n'));
            } catch (UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
        }
        if (!folders.isEmpty()) {
            TextFiles.update(data.resolve(FILE), text.toString());
        }
    }

    /** The start of a standby deletes the files of unlogged tables, and changes no stamp. */
    private static boolean isUnlogged(Path file) {
        return Files.exists(file.resolveSibling(file.getFileName().toString().replaceFirst("[.].*", "") + "_init"));
    }

    /** A running server may remove any file. */
    void forget() throws IOException {
        Files.deleteIfExists(data.resolve(FILE));
    }

    /** Whether a tablespace is older than at the stop. A server that was started by hand has changed the stamp. */
    boolean showsOlder(Path location, String stamp) {
        var lines = TextFiles.read(data.resolve(FILE)).lines().toList();
        return lines.size() > 2 && lines.subList(0, 2).equals(List.of(FORMAT, stamp)) && lines.stream().skip(2)
                .filter(line -> line.matches("[0-9]{1,18} /.*")).map(line -> line.split(" ", 2))
                .anyMatch(words -> Path.of(words[1]).startsWith(location)
                        && isEarlier(millisOf(Path.of(words[1])), Long.parseLong(words[0])));
    }

    /** tar keeps only whole seconds. */
    private static boolean isEarlier(long found, long noted) {
        return found < noted && found != noted - noted % SECOND_MILLIS;
    }

    /** 0 for a file that does not exist. */
    private static long millisOf(Path file) {
        return file.toFile().lastModified();
    }
}
