package org.quorate.conga.luci;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.conga.access.Guard;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.EventStream;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.ServerEvent;
import org.quorate.conga.node.Changes;

/** Sends clusters' states as server-sent events. A slow reader gets only the latest state, so nothing is queued. */
final class StateStreams {
    private static final int MOST = 200;
    private static final int PER_USER = 8;
    private static final Duration HEARTBEAT = Duration.ofSeconds(4);
    private static final ServerEvent ALIVE = new ServerEvent("alive", Map.of());

    private final Clusters clusters;
    private final Guard guard;
    /** The user of each open stream. */
    private final List<String> readers = new ArrayList<>();

    StateStreams(Clusters clusters, Guard guard) {
        this.clusters = clusters;
        this.guard = guard;
    }

    /** Follows the cluster in the request's path. */
    void one(Exchange call) throws IOException, InterruptedException {
        var cluster = clusters.of(call);
        follow(call, cluster.changes(), () -> Optional.of(List.of(cluster))
                .filter(_ -> guard.mayView(call, cluster.name()) && clusters.all().contains(cluster)));
    }

    /** Follows all clusters that the user may view. */
    void all(Exchange call) throws IOException, InterruptedException {
        follow(call, clusters.changes(), () -> Optional.of(visible(call)).filter(_ -> guard.isLoggedIn(call)));
    }

    List<Cluster> visible(Exchange call) {
        return clusters.all().stream().filter(one -> guard.mayView(call, one.name())).toList();
    }

    /** Sends the clusters that {@code allowed} gives, until it gives no list. */
    private void follow(Exchange call, Changes changes, Supplier<Optional<List<Cluster>>> allowed)
            throws IOException, InterruptedException {
        admit(call.user());
        try {
            var out = new EventStream(call);
            var sent = new HashMap<Cluster, Long>();
            long seen = changes.count();
            for (var shown = allowed.get(); shown.isPresent(); shown = allowed.get()) {
                for (var event : news(call, shown.get(), sent)) {
                    out.send(event);
                }
                changes.await(seen, HEARTBEAT);
                seen = changes.count();
            }
            out.finish();
        } finally {
            release(call.user());
        }
    }

    /** The events that bring a reader up to date. Updates {@code sent}, the number of each state that it has. */
    private List<ServerEvent> news(Exchange call, List<Cluster> shown, Map<Cluster, Long> sent) {
        var events = new ArrayList<ServerEvent>();
        sent.keySet().stream().filter(old -> !shown.contains(old))
                .forEach(old -> events.add(new ServerEvent("gone", Map.of("name", old.name()))));
        sent.keySet().retainAll(shown);
        for (var cluster : shown) {
            var latest = cluster.latest();
            long known = sent.getOrDefault(cluster, -1L);
            if (known != latest.number()) {
                events.add(new AgentOutput(guard).isShown(call, cluster) ? latest.eventAfter(known)
                        : latest.eventWithoutOutput());
                sent.put(cluster, latest.number());
            }
        }
        return events.isEmpty() ? List.of(ALIVE) : events;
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
