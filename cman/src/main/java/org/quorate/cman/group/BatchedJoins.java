package org.quorate.cman.group;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GmsImpl;
import org.jgroups.util.Util;

/**
 * JGroups' membership protocol with a pause after each join, so that nodes that start together share a view. Every view
 * costs a message from each member to each other one.
 */
final class BatchedJoins extends GMS {
    private static final int SMALL_CLUSTER = 8;
    private static final Duration PAUSE_PER_NODE = Duration.ofMillis(40);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private final Duration pause;

    BatchedJoins(int nodes, Duration token) {
        id = ClassConfigurator.getProtocolId(GMS.class);
        // A failure during the pause waits too, so it stays a small part of the token timeout.
        pause = Collections.min(List.of(
                PAUSE_PER_NODE.multipliedBy(Math.max(0, nodes - SMALL_CLUSTER)), token.dividedBy(5), LONGEST_PAUSE));
    }

    @Override
    protected void process(Collection<GmsImpl.Request> requests) {
        int before = members.size();
        super.process(requests);
        if (members.size() > before && !pause.isZero()) {
            Util.sleep(pause.toMillis());
        }
    }
}
