package org.quorate.benchmarks.lock;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.api.dlm.DlmClient;
import org.quorate.api.dlm.DlmLock;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;

/**
 * Three dlmds, used through {@link DlmClient}. Like the other clients, it waits for the grant and not for the unlock.
 *
 * @param work holds the nodes' root directories, n1 to n3
 */
record DlmClientLocks(Path work) implements LockService {
    private static final String LOCKSPACE = "bench";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Override
    public Client connect(int node) throws Exception {
        var dlmd = DlmClient.connect(new QuorateLocks(work, 0).paths(node).socket("dlmd"), "benchmark", _ -> { });
        dlmd.openLockspace(LOCKSPACE);
        return new Client() {
            @Override
            public void withLock(String name, Runnable action) throws Exception {
                var lock = dlmd.lock(LockResource.of(LOCKSPACE, name), _ -> { });
                var status = DlmLock.await(lock.request(LockMode.EX), LIMIT).status();
                if (status != LockStatus.GRANTED) {
                    throw new IOException("cannot lock " + name + ": " + status);
                }
                action.run();
                lock.unlock();
            }

            @Override
            public void close() throws IOException {
                dlmd.close();
            }
        };
    }
}
