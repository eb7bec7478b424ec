package org.quorate.dlm.core;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * Tests of the connections to other dlmds. Requests alone do not show every hung peer: a queued lock is owed no answer.
 * Nor do they show which end of a blocked connection is the one that nobody reaches.
 */
final class Pings {
    private final Outbox outbox;
    private final Recovery recovery;
    /** When each unanswered ping was sent; at most one for a peer, and only of this epoch. */
    private final SortedMap<NodeId, Moment> sent = new TreeMap<>();

    Pings(Outbox outbox, Recovery recovery) {
        this.outbox = outbox;
        this.recovery = recovery;
    }

    void clear() {
        sent.clear();
    }

    void send(Moment now) {
        if (!recovery.isOpen()) {
            return;
        }
        for (var peer : recovery.roster().nodes()) {
            if (!peer.equals(outbox.self()) && sent.putIfAbsent(peer, now) == null) {
                outbox.send(peer, new PeerMessage.Ping());
            }
        }
    }

    void answered(NodeId peer) {
        sent.remove(peer);
    }

    List<NodeId> unansweredFor(Duration limit, Moment now) {
        return sent.keySet().stream().filter(peer -> !now.isBefore(sent.get(peer).plus(limit))).toList();
    }
}
