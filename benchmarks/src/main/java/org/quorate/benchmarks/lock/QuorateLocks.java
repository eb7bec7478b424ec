package org.quorate.benchmarks.lock;

import java.nio.file.Path;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockSession;
import org.quorate.system.Paths;

/**
 * Three dlmds, used through {@link LockSession}.
 *
 * @param work   holds the nodes' root directories, n1 to n3
 * @param cached the size of each client's cache
 */
record QuorateLocks(Path work, int cached) implements LockService {
    Paths paths(int node) {
        return new Paths(work.resolve("n" + node));
    }

    @Override
    public Client connect(int node) throws Exception {
        var session = LockSession.open(paths(node).socket("dlmd"), "bench", cached, _ -> { });
        return new Client() {
            @Override
            public void withLock(String name, Runnable action) throws Exception {
                try (var _ = session.acquire(name, LockMode.EX)) {
                    action.run();
                }
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }
}
