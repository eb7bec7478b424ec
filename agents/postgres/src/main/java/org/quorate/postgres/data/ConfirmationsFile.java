package org.quorate.postgres.data;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.TextFiles;

/** The file with a copy's {@link Confirmations}. Without it, all commits of the copy count as acknowledged. */
final class ConfirmationsFile {
    /** Backups and rewinds leave out the files that begin like this. */
    static final String NAME = "pgsql_tmp.quorate-confirmed";

    private final Path file;
    /** The last write that no call has waited for. */
    private Optional<Thread> writer = Optional.empty();

    ConfirmationsFile(Path data) {
        file = data.resolve(NAME);
    }

    Confirmations read() {
        return Confirmations.parse(TextFiles.read(file));
    }

    /** A check must not hang on a stalled disk, so it leaves the write to a thread, unless the last one still runs. */
    void writeLater(Confirmations notes) {
        if (writer.filter(Thread::isAlive).isEmpty()) {
            writer = Optional.of(Thread.ofPlatform().daemon().name("confirmed").start(() -> {
                try {
                    TextFiles.write(file, notes.text());
                } catch (IOException _) {
                    // The older note stays true, and the check reports a disk that takes no writes.
                }
            }));
        }
    }

    /** A full disk must hold up no commit, so the file is removed if it cannot be written. */
    void write(Confirmations notes) throws IOException {
        awaitWriter();
        try {
            TextFiles.write(file, notes.text());
        } catch (IOException failure) {
            Log.write("cannot note which commits wait for a replica: " + Failures.describe(failure));
            remove();
        }
    }

    void remove() throws IOException {
        awaitWriter();
        if (Files.deleteIfExists(file)) {
            TextFiles.sync(file.getParent());
        }
    }

    private void awaitWriter() throws IOException {
        try {
            if (writer.isPresent()) {
                writer.get().join();
            }
        } catch (InterruptedException _) {
            throw new InterruptedIOException("interrupted while waiting for a write of " + file);
        }
    }
}
