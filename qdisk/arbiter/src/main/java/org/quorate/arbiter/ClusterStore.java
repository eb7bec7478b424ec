package org.quorate.arbiter;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.Refusal;

/**
 * The blocks of one cluster while they are served. Requests run one at a time, and a block is shown only once it is on
 * the disk. So a completed write is visible to every later read, also after a power cut.
 */
final class ClusterStore implements Closeable {
    private final StoreFile file;
    private final ArbiterKey key;
    /** By node id - 1: what the file holds in both copies. */
    private final StoreFile.Slot[] slots = new StoreFile.Slot[Messages.NODES];
    /** By node id - 1: the only connection that may write that block; null before the first. */
    private final Closeable[] writers = new Closeable[Messages.NODES];

    /** Takes over an open file. */
    ClusterStore(StoreFile file) throws IOException {
        this.file = file;
        key = file.key();
        file.claim();
        for (int node = 1; node <= Messages.NODES; node++) {
            slots[node - 1] = file.repair(node);
        }
    }

    ArbiterKey key() {
        return key;
    }

    /** Whether it can still be served. If not, its file may be opened anew. */
    boolean isInPlace() throws IOException {
        return file.isInPlace();
    }

    /**
     * Makes a connection the node's only writer, and ends its earlier one. A node writes only after the reply to its
     * first request, so a write that an abandoned connection delivers late can never follow a newer one.
     */
    synchronized void admit(int node, Closeable connection) throws IOException {
        var earlier = writers[node - 1];
        writers[node - 1] = connection;
        if (earlier != null) {
            earlier.close();
        }
    }

    /** Writes the node's block, if the request has one, and reads all. */
    synchronized Messages.Reply serve(int node, Closeable connection, Messages.Request request) throws IOException {
        if (!connection.equals(writers[node - 1]) || !file.isInPlace()) {
            throw new SocketException("the node has connected anew, or the store has been closed or removed");
        }
        try {
            if (request.writes() > slots[node - 1].writes()) {
                throw file.markOutdated();
            }
            if (request.block().hasRemaining()) {
                var slot = new StoreFile.Slot(slots[node - 1].writes() + 1, request.block());
                file.write(node, slot);
                slots[node - 1] = slot;
            }
        } catch (IOException failed) {
            // Nobody knows what the file holds now, so nothing is served until it has been read again.
            file.close();
            throw failed instanceof Refusal ? failed : new Refusal(Refusal.Reason.STORE_FAILED,
                    "cannot write the store of " + key.cluster() + ": " + failed.getMessage() + "; check the disk");
        }
        var blocks = new ArrayList<ByteBuffer>(Messages.NODES);
        for (var slot : slots) {
            blocks.add(slot.block());
        }
        return new Messages.Reply(slots[node - 1].writes(), blocks);
    }

    /** Waits for a request that is under way. */
    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
