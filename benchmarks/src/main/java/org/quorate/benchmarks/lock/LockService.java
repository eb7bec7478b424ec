package org.quorate.benchmarks.lock;

import java.io.Closeable;
import java.io.IOException;

/** A lock service under test. */
interface LockService {
    /** A new client on node 1, 2 or 3, for one thread. */
    Client connect(int node) throws Exception;

    /** A connection to the service. */
    interface Client extends Closeable {
        /** Locks a name exclusively, runs the action, and unlocks. */
        void withLock(String name, Runnable action) throws Exception;

        @Override
        default void close() throws IOException {}
    }
}
