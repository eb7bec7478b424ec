package org.quorate.cman.group;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GmsImpl;

/**
 * JGroups' membership protocol with a pause after each join, so that nodes that start together share a view. Every view
 * costs a message from each member to each other one. A failure or a leave ends the pause.
 */
final class BatchedJoins extends GMS {
    private final Duration pause;
    /** Has a permit if a member was suspected or began to leave since the last requests without a join. */
    private final Semaphore departures = new Semaphore(0);

    BatchedJoins(int nodes, Duration token) {
        id = ClassConfigurator.getProtocolId(GMS.class);
        pause = JoinPause.of(nodes, token);
    }

    @Override
    protected void process(Collection<GmsImpl.Request> requests) {
        int before = members.size();
        super.process(requests);
        if (members.size() > before && !pause.isZero()) {
            pauseUntilDeparture();
        } else {
            departures.drainPermits();
        }
    }

    private void pauseUntilDeparture() {
        try {
            boolean _ = departures.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.SUSPECT) {
            departures.release();
        }
        return super.up(event);
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.DISCONNECT) {
            departures.release();
        }
        return super.down(event);
    }

    @Override
    protected Object handle(GmsHeader header, Message message) {
        if (header.getType() == GmsHeader.LEAVE_REQ) {
            departures.release();
        }
        return super.handle(header, message);
    }
}
