package org.quorate.ccsd.nodeagent.event;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.event.ClusterEvent;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.store.EventSpool;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges copies of the events that only one node has seen. A copy that does not arrive is not sent again. */
final class EventRelay {
    private static final Logger LOG = LoggerFactory.getLogger(EventRelay.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** The events of a fencing wait until the failover has had the processor. */
    private static final Duration AFTER_FENCING = Duration.ofSeconds(2);
    /** A smaller difference of two clocks cannot be told from the time that a connection takes. */
    private static final long LEAST_SKEW_MILLIS = 5000;
    private static final int MOST_CALLS = 32;

    private final EventNodes nodes;
    private final Peers peers;
    private final EventSpool spool;
    private final Semaphore calls = new Semaphore(MOST_CALLS);

    EventRelay(EventNodes nodes, Peers peers, EventSpool spool) {
        this.nodes = nodes;
        this.peers = peers;
        this.spool = spool;
    }

    /** Sends those of these events that are this node's and need a copy. Returns at once. */
    void send(List<Recorded> events) {
        var own = events.stream()
                .filter(one -> one.node().equals(nodes.self()) && one.event() instanceof ClusterEvent.Relayed).toList();
        if (own.isEmpty()) {
            return;
        }
        boolean ofFencing = own.stream().map(Recorded::event).allMatch(event ->
                event instanceof ClusterEvent.PowerAsked || event instanceof ClusterEvent.FenceTried);
        for (String node : nodes.neighbours()) {
            if (calls.tryAcquire()) {
                Thread.ofVirtual().name("relay-events")
                        .start(() -> send(node, own, ofFencing ? AFTER_FENCING : Duration.ZERO));
            }
        }
    }

    private void send(String node, List<Recorded> events, Duration delay) {
        try {
            Thread.sleep(delay);
            peers.ask(node, new CcsPeerRequest.KeepEvents(System.currentTimeMillis(), EventBytes.of(events)), LIMIT);
        } catch (IOException | RefusedException unheard) {
            LOG.debug("{} has no copy of {} events: {}", node, events.size(), unheard.getMessage());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            calls.release();
        }
    }

    /** Keeps another node's copies, with times by this node's clock. */
    void keep(String sender, CcsPeerRequest.KeepEvents copies) {
        long skew = System.currentTimeMillis() - copies.clockMillis();
        long shift = Math.abs(skew) < LEAST_SKEW_MILLIS ? 0 : skew;
        try {
            spool.add(EventBytes.read(copies.events()).stream()
                    .map(one -> new Recorded(sender, one.atMillis() + shift, one.event())).toList());
        } catch (IOException failed) {
            LOG.debug("cannot keep the events of {}: {}", sender, failed.getMessage());
        }
    }
}
