package org.quorate.dlm.core.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.api.dlm.DlmReply;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.protocol.cman.NodeId;

/** Collects effects. What the node says to itself does not leave it, but goes the same way. */
public final class Outbox {
    private final NodeId self;
    /** Messages to this node itself, all of {@link #epoch}; empty between events. */
    private final ArrayDeque<PeerMessage> toSelf = new ArrayDeque<>();
    /** The effects of the current event, in order; empty between events. */
    private List<LockEffect> effects = new ArrayList<>();
    /** The number of the current epoch, which every outgoing message carries. */
    private long epoch;

    public Outbox(NodeId self) {
        this.self = self;
    }

    public NodeId self() {
        return self;
    }

    /** What is said from now on belongs to this epoch; what was said and not heard is void. */
    public void enter(long number) {
        epoch = number;
        toSelf.clear();
    }

    public void send(NodeId to, PeerMessage message) {
        if (to.equals(self)) {
            toSelf.add(message);
        } else {
            effects.add(new LockEffect.SendTo(to, epoch, message));
        }
    }

    public void add(LockEffect effect) {
        effects.add(effect);
    }

    /** Answers a request; 0 is one that nobody waits for. */
    public void answer(long client, long request, DlmReply reply) {
        if (request != 0) {
            effects.add(new LockEffect.Answer(client, request, reply));
        }
    }

    public Optional<PeerMessage> nextToSelf() {
        return Optional.ofNullable(toSelf.poll());
    }

    public List<LockEffect> drain() {
        var drained = effects;
        effects = new ArrayList<>();
        return drained;
    }
}
