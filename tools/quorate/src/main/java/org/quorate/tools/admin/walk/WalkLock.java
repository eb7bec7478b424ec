package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockSession;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/**
 * The right to write the journal and to take steps. It is a lock of the cluster, so it passes from a node that is cut
 * off only once that is fenced.
 */
record WalkLock(LockSession session) implements AutoCloseable {
    /**
     * Empty if another keeps it for this long.
     *
     * @param lost hears why the lock is gone, also after {@link #close}
     */
    static Optional<WalkLock> tryTake(Paths paths, Duration limit, Consumer<String> lost)
            throws IOException, InterruptedException {
        try {
            var lock = new WalkLock(LockSession.open(paths.socket("dlmd"), WalkNote.ATTRIBUTE, 0, lost));
            boolean held = false;
            try {
                held = lock.session().tryAcquire("walk", LockMode.EX, limit).isPresent();
                return held ? Optional.of(lock) : Optional.empty();
            } finally {
                if (!held) {
                    lock.close();
                }
            }
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
