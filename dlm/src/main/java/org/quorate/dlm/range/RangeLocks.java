package org.quorate.dlm.range;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.dlm.range.RangeEffect.Send;
import org.quorate.dlm.range.RangeMessage.ToMaster;
import org.quorate.dlm.range.RangeMessage.ToNode;
import org.quorate.protocol.cman.NodeId;

/**
 * One node's part in the POSIX locks of one lockspace. It begins stopped, and one thread must make all calls.
 *
 * <p>The caller gives all members the same terms, though a member may miss one. A node stays a member until it is
 * fenced or has unmounted. Messages between two nodes arrive once and in order, and are lost only if their term ends.
 */
public final class RangeLocks {
    /** The most ranges and waiters that one node may have in a lockspace. */
    public static final int LIMIT = 50_000;

    private final NodeId self;
    private final LocalRanges local;
    /** The effects that have not been returned yet, with the messages to this node. Empty between calls. */
    private final Deque<RangeEffect> effects = new ArrayDeque<>();
    /** The last term that this node has run, or null before the first. */
    private Term lastTerm;
    /** This node as the master of the running term or of a later one, or null. */
    private RangeMaster master;
    /** Whether the file system is unmounted. A new mount gets a new instance. */
    private boolean left;

    /** Beyond the limit of ranges and waiters, this node's requests fail with ENOLCK. */
    public RangeLocks(NodeId self, int limit) {
        this.self = self;
        local = new LocalRanges(self, limit, effects::add);
    }

    /** Takes a request of this node's kernel. Requests must come in the order in which they were read. */
    public List<RangeEffect> asked(RangeRequest request) {
        local.asked(request);
        return settle();
    }

    /** Ends the running term, if there is one, and begins a later one. Its lowest member is the master. */
    public List<RangeEffect> run(Term term, SortedSet<NodeId> members) {
        assert !left && isNew(term) && members.contains(self)
                : "node " + self + " cannot run term " + term + " of " + members + " after " + lastTerm;
        lastTerm = term;
        local.stop();
        if (master != null && term.isAfter(master.term())) {
            master = null;
        }
        if (members.first().equals(self)) {
            if (master == null) {
                master = new RangeMaster(term, effects::add);
            }
            if (master.term().equals(term)) {
                master.run(members);
            }
        }
        local.run(term, members.first());
        return settle();
    }

    /** Ends the running term, if there is one. Until the next term, nothing is granted and nothing is sent. */
    public void stop() {
        local.stop();
        if (master != null && !isNew(master.term())) {
            master = null;
        }
    }

    /** Takes a message from another node, which may belong to any term. */
    public List<RangeEffect> heard(NodeId from, RangeMessage message) {
        deliver(from, message);
        return settle();
    }

    /** Ends this node's part after the unmount. Open and later requests for locks fail with ENOLCK. */
    public List<RangeEffect> leave() {
        left = true;
        master = null;
        local.leave();
        return settle();
    }

    /**
     * The other nodes whose report or answer this node waits for. A lock that may wait for another owner does not
     * count. The master is also named while it waits for a third node itself.
     */
    public SortedSet<NodeId> awaited() {
        var awaited = master == null ? new TreeSet<NodeId>() : master.awaited();
        local.awaited().ifPresent(awaited::add);
        awaited.remove(self);
        return awaited;
    }

    private void deliver(NodeId from, RangeMessage message) {
        switch (message) {
            case ToNode toNode -> local.heard(toNode);
            case ToMaster toMaster -> {
                var term = message.term();
                // The sender has left all earlier terms, so their master could not go on for long.
                if (!left && isNew(term) && (master == null || term.isAfter(master.term()))) {
                    master = new RangeMaster(term, effects::add);
                }
                if (master != null && master.term().equals(term)) {
                    master.heard(from, toMaster);
                }
            }
        }
    }

    private boolean isNew(Term term) {
        return lastTerm == null || term.isAfter(lastTerm);
    }

    /** Delivers the messages that this node has sent to itself, and returns the other effects. */
    private List<RangeEffect> settle() {
        var outward = new ArrayList<RangeEffect>();
        while (!effects.isEmpty()) {
            var effect = effects.removeFirst();
            if (effect instanceof Send send && send.to().equals(self)) {
                deliver(self, send.message());
            } else {
                outward.add(effect);
            }
        }
        return outward;
    }
}
