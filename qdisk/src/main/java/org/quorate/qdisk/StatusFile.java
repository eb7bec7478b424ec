package org.quorate.qdisk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.quorate.qdisk.core.StatusReport;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.WriteQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code status_file}, written by a thread of its own and removed when it would go stale. */
final class StatusFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusFile.class);
    private static final String STANDARD_OUTPUT = "-";

    private final Paths paths;
    private final WriteQueue queue = WriteQueue.open("status-file", WriteQueue.LIMIT, LOG::warn);
    private Optional<String> name = Optional.empty();
    /** Whether the last write failed; a failure is logged once, not in every cycle. */
    private volatile boolean failing;

    StatusFile(Paths paths) {
        this.paths = paths;
    }

    synchronized void moveTo(Optional<String> next) {
        name.filter(old -> !name.equals(next) && !old.equals(STANDARD_OUTPUT))
                .ifPresent(old -> queue.write(old, () -> remove(paths.at(old))));
        name = next;
    }

    synchronized void write(StatusReport report) {
        name.ifPresent(file -> queue.write(file, () -> store(file, report.text(Ctime.of(Instant.now()))), failure -> {
            failure.filter(_ -> !failing).ifPresent(why -> LOG.warn(
                    "cannot write status_file {} ({}); name a file in a writable directory", file, why.getMessage()));
            failing = failure.isPresent();
        }));
    }

    private void store(String file, String text) throws IOException {
        var path = paths.at(file);
        if (file.equals(STANDARD_OUTPUT)) {
            System.out.println(text);
        } else if (Files.exists(path) && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            // Renaming onto /dev/null or /dev/stdout would replace it.
            throw new IOException("not a regular file");
        } else {
            AtomicFile.write(path, text.getBytes(UTF_8), 0644);
        }
    }

    private static void remove(Path path) throws IOException {
        if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.delete(path);
        }
    }

    @Override
    public void close() {
        moveTo(Optional.empty());
        queue.close();
    }
}
