package org.quorate.arbiter;

import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.wire.arbiter.Refusal;

/** The stores that a server has opened: at most one for each cluster. Any thread may use it. */
final class OpenStores implements Closeable {
    private final StoreFolder folder;
    private final int limit;
    private final Map<String, ClusterStore> stores = new HashMap<>();

    OpenStores(StoreFolder folder, int limit) {
        this.folder = folder;
        this.limit = limit;
    }

    /** The store of a cluster, as it is enrolled now. */
    synchronized ClusterStore of(String cluster) throws Refusal {
        try {
            closeIfGone(cluster);
            if (!stores.containsKey(cluster)) {
                open(cluster);
            }
            return stores.get(cluster);
        } catch (IOException failed) {
            throw failed instanceof Refusal refusal ? refusal
                    : new Refusal(Refusal.Reason.STORE_FAILED, StoreFolder.describe(failed));
        }
    }

    private void open(String cluster) throws IOException {
        var file = folder.open(cluster, true);
        try {
            if (stores.size() >= limit) {
                for (String other : List.copyOf(stores.keySet())) {
                    closeIfGone(other);
                }
            }
            if (stores.size() >= limit) {
                throw new Refusal(Refusal.Reason.FULL, limit + " clusters are served, which is the limit; remove one");
            }
            stores.put(cluster, new ClusterStore(file));
        } catch (IOException unusable) {
            file.close();
            throw unusable;
        }
    }

    private void closeIfGone(String cluster) throws IOException {
        var store = stores.get(cluster);
        if (store != null && !store.isInPlace()) {
            stores.remove(cluster);
            store.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (var store : stores.values()) {
            store.close();
        }
    }
}
