package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.conga.access.Guard;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;

/** Sends a cluster's state as server-sent events. A slow reader gets only the latest state, so nothing is queued. */
final class StateStreams implements Router.Action {
    private static final int MOST = 200;
    private static final int PER_USER = 8;
    private static final Duration HEARTBEAT = Duration.ofSeconds(4);
    private static final byte[] ALIVE = "event: alive\ndata:\n\n".getBytes(UTF_8);

    private final Clusters clusters;
    private final Guard guard;
    /** The user of each open stream. */
    private final List<String> readers = new ArrayList<>();

    StateStreams(Clusters clusters, Guard guard) {
        this.clusters = clusters;
        this.guard = guard;
    }

    @Override
    public void handle(Exchange call) throws IOException, InterruptedException {
        var cluster = clusters.of(call);
        admit(call.user());
        try {
            long sent = -1;
            while (guard.mayView(call, cluster.name()) && clusters.all().contains(cluster)) {
                long changes = cluster.changes().count();
                var latest = cluster.latest();
                call.stream(latest.number() == sent ? ALIVE : latest.eventAfter(sent));
                sent = latest.number();
                cluster.changes().await(changes, HEARTBEAT);
            }
        } finally {
            release(call.user());
        }
    }

    private synchronized void admit(String user) {
        if (readers.size() >= MOST || Collections.frequency(readers, user) >= PER_USER) {
            throw new ApiException(429, "too-many-streams", "too many open pages; close some, or poll the state");
        }
        readers.add(user);
    }

    private synchronized void release(String user) {
        readers.remove(user);
    }
}
