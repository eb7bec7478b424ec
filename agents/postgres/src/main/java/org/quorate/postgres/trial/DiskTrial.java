package org.quorate.postgres.trial;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Writes to the data directory and to pg_wal in the background, since a stalled disk would hold up a check. */
public final class DiskTrial {
    /** Backups and rewinds leave out the files that begin like this. */
    private static final String FILE = "pgsql_tmp.quorate";

    private final Path data;
    private Optional<Thread> writer = Optional.empty();
    /** When the first write began that has not succeeded; empty after a success. */
    private volatile Optional<Moment> since = Optional.empty();

    /** For this data directory. */
    public DiskTrial(Path data) {
        this.data = data;
    }

    /** Begins a write, unless the last one still hangs. */
    public void begin() {
        if (writer.filter(Thread::isAlive).isEmpty()) {
            since = since.or(() -> Optional.of(Clock.MONOTONIC.now()));
            writer = Optional.of(Thread.ofPlatform().daemon().name("disk").start(this::write));
        }
    }

    /** For how long no write has succeeded. */
    public Duration waited() {
        return since.map(began -> began.until(Clock.MONOTONIC.now())).orElse(Duration.ZERO);
    }

    /** In place, so that it needs no room and no commit of the file system's journal. */
    private void write() {
        for (var folder : List.of(data.resolve("pg_wal"), data)) {
            try (var file = FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(1), 0);
                file.force(false);
            } catch (IOException failure) {
                Log.write("cannot write to " + folder + ": " + Failures.describe(failure));
                // A file that root has copied says nothing about the disk.
                if (!(failure instanceof AccessDeniedException)) {
                    return;
                }
            }
        }
        since = Optional.empty();
    }
}
