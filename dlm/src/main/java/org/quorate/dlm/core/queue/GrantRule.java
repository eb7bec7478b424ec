package org.quorate.dlm.core.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockMode;
import org.quorate.protocol.cman.NodeId;

/** The three queues of a resource, and whether a lock can be granted as they stand. */
final class GrantRule {
    /** The queues. They are rings through the locks themselves, so that a resource with one lock stays small. */
    enum Queue { GRANTED, CONVERTING, WAITING }

    /** Queue order: by ticket. Tickets of a lost master and its successor can be equal. */
    static final Comparator<MasterCopy> ORDER =
            Comparator.<MasterCopy>comparingLong(copy -> copy.ticket).thenComparing(MasterCopy::id);

    /** The head of the grant queue, or null. All modes held here and in {@link #converting} are compatible. */
    private MasterCopy granted;
    /** The head of the convert queue, or null: locks that hold one mode and wait for another, by ticket. */
    private MasterCopy converting;
    /** The head of the wait queue, or null: locks that hold nothing yet, by ticket. */
    private MasterCopy waiting;
    /** The totals of all queues; null exactly while they have fewer than two locks. */
    private QueueIndex index;

    /**
     * The mode that can be granted: the one asked for or, where the flags allow it, the alternative.
     *
     * @param now whether the request has just arrived; otherwise it is in a queue
     */
    Optional<LockMode> choice(MasterCopy copy, boolean now) {
        if (allows(copy, copy.requested, now)) {
            return Optional.of(copy.requested);
        }
        if (copy.has(LockFlag.ALTPR) && copy.requested != LockMode.PR) {
            return Optional.of(LockMode.PR).filter(mode -> allows(copy, mode, now));
        }
        if (copy.has(LockFlag.ALTCW) && copy.requested != LockMode.CW) {
            return Optional.of(LockMode.CW).filter(mode -> allows(copy, mode, now));
        }
        return Optional.empty();
    }

    private boolean allows(MasterCopy copy, LockMode mode, boolean now) {
        boolean conversion = copy.granted != LockMode.IV;
        if (copy.has(LockFlag.EXPEDITE)) {
            return true;
        }
        if (conflicts(copy, mode)) {
            return false;
        }
        if (copy.has(LockFlag.NOORDER)) {
            return true;
        }
        if (conversion) {
            // Conversions overtake; with QUECVT only if nobody is there to be overtaken.
            return now ? !copy.has(LockFlag.QUECVT) || converting == null : converting == copy;
        }
        return converting == null && (now ? waiting == null : waiting == copy);
    }

    /** Whether another lock holds a mode that excludes this one. */
    boolean conflicts(MasterCopy copy, LockMode mode) {
        if (index != null) {
            return index.conflicts(copy, mode);
        }
        return !isEmpty() && sole() != copy && !sole().granted.isCompatibleWith(mode);
    }

    /**
     * Whether a conversion that has just arrived would wait for ever: one who converts before it waits for what it
     * holds, or one behind it does and is waited for as well.
     */
    boolean deadlocks(MasterCopy copy) {
        if (copy.granted == LockMode.NL) {
            return false;
        }
        boolean ahead = copy.has(LockFlag.HEADQUE);
        for (var other : list(Queue.CONVERTING)) {
            boolean blocksOther = !copy.granted.isCompatibleWith(other.requested);
            boolean blockedByOther = !other.granted.isCompatibleWith(copy.requested);
            if (blocksOther && (!ahead || blockedByOther)) {
                return true;
            }
        }
        return false;
    }

    /** Whether only the heads of the convert and wait queues can be granted. */
    boolean isStrictlyOrdered() {
        return index == null || !index.anyIgnoresOrder();
    }

    /** Whether a lock waits for this mode beside other locks. */
    boolean isWanted(LockMode mode) {
        return index != null && index.isWanted(mode);
    }

    /** The grant queue, or nothing if no lock in it is owed a notification of this mode. */
    List<MasterCopy> holdersToNotify(LockMode mode) {
        return index == null || index.anyNeedsNotice(mode) ? list(Queue.GRANTED) : List.of();
    }

    /** Changes a lock without moving it. */
    void update(MasterCopy copy, Runnable change) {
        boolean counted = index != null && copy.queue != null;
        if (counted) {
            index.remove(copy);
        }
        change.run();
        if (counted) {
            index.add(copy);
        }
    }

    /** Appends a lock to the grant queue, or inserts it into another by its ticket. */
    void add(Queue queue, MasterCopy copy) {
        assert copy.queue == null : copy.id() + " is in two queues";
        if (index == null && !isEmpty()) {
            index = new QueueIndex();
            index.add(sole());
        }
        copy.queue = queue;
        link(copy, head(queue));
        if (index != null) {
            index.add(copy);
        }
    }

    private void link(MasterCopy copy, MasterCopy head) {
        boolean sorted = copy.queue != Queue.GRANTED;
        var before = head == null ? copy : head.previous;
        if (head == null || sorted && ORDER.compare(copy, head) < 0) {
            moveHead(copy.queue, copy);
        } else {
            while (sorted && ORDER.compare(copy, before) < 0) {
                before = before.previous;
            }
        }
        copy.next = head == null ? copy : before.next;
        copy.previous = before;
        before.next = copy;
        copy.next.previous = copy;
    }

    void remove(MasterCopy copy) {
        if (copy.queue == null) {
            return;
        }
        if (index != null) {
            index.remove(copy);
            index = index.size() > 1 ? index : null;
        }
        if (head(copy.queue) == copy) {
            moveHead(copy.queue, copy.next == copy ? null : copy.next);
        }
        copy.previous.next = copy.next;
        copy.next.previous = copy.previous;
        copy.queue = null;
    }

    /** The first lock of a queue; null if it is empty. */
    MasterCopy head(Queue queue) {
        return switch (queue) {
            case GRANTED -> granted;
            case CONVERTING -> converting;
            case WAITING -> waiting;
        };
    }

    private void moveHead(Queue queue, MasterCopy copy) {
        switch (queue) {
            case GRANTED -> granted = copy;
            case CONVERTING -> converting = copy;
            case WAITING -> waiting = copy;
        }
    }

    private MasterCopy sole() {
        return granted != null ? granted : converting != null ? converting : waiting;
    }

    /** The lock with this id; null if it is in no queue. */
    MasterCopy find(LockId id) {
        if (index != null) {
            return index.find(id);
        }
        return !isEmpty() && sole().id().equals(id) ? sole() : null;
    }

    int size() {
        return index != null ? index.size() : isEmpty() ? 0 : 1;
    }

    /** Whether the queues hold nothing but at most one lock, of this node. */
    boolean isPrivateTo(NodeId node) {
        return index == null && (isEmpty() || sole().isOf(node));
    }

    boolean isEmpty() {
        return sole() == null;
    }

    List<MasterCopy> list(Queue queue) {
        return collect(head(queue), new ArrayList<>());
    }

    List<MasterCopy> all() {
        return collect(waiting, collect(converting, collect(granted, new ArrayList<>(1))));
    }

    private static List<MasterCopy> collect(MasterCopy head, List<MasterCopy> into) {
        for (var copy = head; copy != null; copy = copy.next == head ? null : copy.next) {
            into.add(copy);
        }
        return into;
    }
}
