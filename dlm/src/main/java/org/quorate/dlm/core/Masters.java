package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.StoredValue;
import org.quorate.dlm.core.queue.LockId;
import org.quorate.dlm.core.queue.LockQueues;
import org.quorate.dlm.core.queue.QueueOutcome;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.protocol.cman.NodeId;

/** The resources that this node masters. */
final class Masters {
    private static final SortedSet<NodeId> NOBODY = Collections.emptySortedSet();

    private final Consumer<QueueOutcome> outcomes = this::tell;
    private final Tuning tuning;
    private final Outbox outbox;
    private final UnfencedNodes victims;
    /** The resources mastered here. */
    private final Map<LockResource, Mastered> resources = new LinkedHashMap<>();
    /** The resources that recovery and fencing visit: all, but from {@link #pause} to {@link #resume} the closed. */
    private Collection<Map.Entry<LockResource, Mastered>> affected = resources.entrySet();
    /** The queue entries of the resources that are not in {@link #affected}. */
    private int unaffectedEntries;
    /** Whether locks may be granted; true only in an epoch that allows it, once recovery is finished. */
    private boolean granting;

    /**
     * Candidates for dropping, oldest first, each with the number of sweeps when it was listed. Has every resource
     * without locks. One that is used again keeps its place: moving it each time would cost more than the lock.
     */
    private final SequencedMap<LockResource, Integer> unused = new LinkedHashMap<>();
    /** The number of sweeps so far. */
    private int sweeps;
    /** The entries of all queues; counted anew by {@link #resume} and {@link #free}. */
    private int entries;
    /** A resource, and whom it waits for if its last master is lost. A subclass, to save an object for each. */
    private static final class Mastered extends LockQueues {
        /** Victims that may hold unknown locks on it; its queues are closed while there are any. */
        SortedSet<NodeId> frozenUntil = NOBODY;
        /** Whether it was taken over from a lost master and has not been open since; true while it is frozen. */
        boolean inherited;
        /** The id of the node that sent the last request. */
        int lastUser;
        /** How many requests in a row came from {@link #lastUser} and found the resource unused. */
        byte streak;
        /** Whether it is in {@link Masters#unused}. */
        boolean listed;
        /** Whether it was used since it was listed, which earns it another round. */
        boolean reused;

        Mastered(Consumer<QueueOutcome> outcomes) {
            super(outcomes);
        }
    }

    Masters(Outbox outbox, UnfencedNodes victims, Tuning tuning) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.victims = victims;
    }

    boolean has(LockResource resource) {
        return resources.containsKey(resource);
    }

    Collection<LockResource> names() {
        return resources.keySet();
    }

    /** The directory made this node the master. */
    void begin(LockResource resource) {
        if (!resources.containsKey(resource)) {
            adjust(resource, create(resource));
        }
    }

    private Mastered create(LockResource resource) {
        var mastered = new Mastered(outcomes);
        resources.put(resource, mastered);
        return mastered;
    }

    private void tell(QueueOutcome verdict) {
        switch (verdict) {
            case QueueOutcome.Answered a -> outbox.send(a.lock().node(), new PeerMessage.Answer(
                    a.lock().number(), a.turn(), a.status(), a.mode(), a.flags(), a.value(), a.ticket()));
            case QueueOutcome.Blocks b -> outbox.send(b.lock().node(),
                    new PeerMessage.Blocking(b.lock().number(), b.mode()));
        }
    }

    /** A holder asks. */
    void operate(NodeId from, PeerMessage.Operate asked) {
        var mastered = resources.get(asked.resource());
        if (mastered == null) {
            outbox.send(from, new PeerMessage.NotMaster(asked.lock(), asked.turn()));
            return;
        }
        assert granting || !mastered.isOpen() : asked.resource() + " is open while nothing may be granted";
        var id = new LockId(from, asked.lock());
        if (entries >= tuning.masterLimit() && asked.isRefusable() && !mastered.has(id)) {
            outbox.send(from, new PeerMessage.Answer(asked.lock(), asked.turn(), LockStatus.EAGAIN, LockMode.IV,
                    PeerMessage.Answer.FULL, StoredValue.NONE, 0));
            return;
        }
        if (asked.kind() == PeerMessage.Kind.REQUEST) {
            if (mastered.lastUser == 0 && mastered.listed) {
                // Its first lock, which may be held for long.
                unused.remove(asked.resource());
                mastered.listed = false;
            }
            boolean again = mastered.isUnused() && mastered.lastUser == from.number() && !asked.isDirect();
            mastered.streak = (byte) (again ? Math.min(mastered.streak + 1, Byte.MAX_VALUE) : 1);
            mastered.lastUser = from.number();
        }
        entries -= mastered.size();
        switch (asked.kind()) {
            case REQUEST -> mastered.request(id, asked.turn(), asked.mode(), asked.flags());
            case CONVERT ->
                mastered.convert(id, asked.turn(), asked.mode(), asked.flags(), asked.value());
            case UNLOCK -> mastered.unlock(id, asked.turn(), asked.flags(), asked.value());
            case CANCEL -> mastered.cancel(id, asked.turn());
        }
        entries += mastered.size();
        if (mastered.isUnused()) {
            noteUnused(asked.resource(), mastered);
        }
    }

    /** A resource that only one other node uses expires at once, so that its next request makes it the master. */
    private void noteUnused(LockResource resource, Mastered mastered) {
        // While there are victims the directory may refuse to name a new master.
        if (mastered.streak >= tuning.moveAfter() && mastered.lastUser != outbox.self().number()
                && granting && victims.isEmpty()) {
            unused.putFirst(resource, sweeps - 2);
            mastered.listed = true;
            mastered.reused = false;
        } else if (mastered.listed) {
            mastered.reused = true;
        } else {
            list(resource, mastered);
        }
    }

    private void list(LockResource resource, Mastered mastered) {
        unused.put(resource, sweeps);
        mastered.listed = true;
        mastered.reused = false;
    }

    /**
     * Recovery begins, during which no operation arrives. An open resource that only this node uses has nothing to
     * grant and nothing to lose, so it stays open and is not visited again.
     */
    void pause() {
        granting = false;
        affected = new ArrayList<>();
        unaffectedEntries = 0;
        for (var entry : resources.entrySet()) {
            var mastered = entry.getValue();
            if (mastered.isOpen() && mastered.isPrivateTo(outbox.self())) {
                unaffectedEntries += mastered.size();
            } else {
                adjust(entry.getKey(), mastered);
                affected.add(entry);
            }
        }
    }

    /** Recovery has ended. If the epoch allows no granting, all queues are closed. */
    void resume(boolean mayGrant) {
        granting = mayGrant;
        if (!mayGrant) {
            closeAll();
        }
        entries = unaffectedEntries;
        affected.forEach(entry -> adjust(entry.getKey(), entry.getValue()));
        affected = resources.entrySet();
        unaffectedEntries = 0;
    }

    private void closeAll() {
        resources.forEach(this::close);
    }

    /** Includes a resource that {@link #pause} left open in the recovery after all. */
    private void close(LockResource resource, Mastered mastered) {
        if (mastered.isOpen()) {
            mastered.open(false);
            unaffectedEntries -= mastered.size();
            affected.add(Map.entry(resource, mastered));
        }
    }

    /** Opens or closes the queues of a resource, and adds them to {@link #entries}. */
    private void adjust(LockResource resource, Mastered mastered) {
        mastered.frozenUntil = victims.among(mastered.frozenUntil);
        mastered.open(granting && mastered.frozenUntil.isEmpty());
        mastered.inherited &= !mastered.isOpen();
        entries += mastered.size();
        if (mastered.isUnused() && !mastered.listed) {
            list(resource, mastered);
        }
    }

    /** Resources that wait for victims. */
    int frozen() {
        return victims.isEmpty() ? 0 : (int) resources.values().stream().filter(m -> !m.frozenUntil.isEmpty()).count();
    }

    /** Whether a request of another node waits here for a lock of this node to be released. */
    boolean isBlockedBy(NodeId node) {
        return resources.values().stream().filter(queues -> queues.size() > 1).map(LockQueues::all).anyMatch(copies ->
                copies.stream().filter(copy -> copy.id().node().equals(node) && copy.granted != LockMode.IV)
                        .map(copy -> copy.granted).distinct().anyMatch(held -> copies.stream().anyMatch(other ->
                                other.isQueued() && !other.id().node().equals(node)
                                        && !other.requested.isCompatibleWith(held))));
    }

    /** A victim is fenced: its locks go, and what waited for it alone goes on. */
    LockEffect.Freed free(NodeId node) {
        int thawed = 0;
        int locks = 0;
        if (!granting && node.equals(outbox.self())) {
            closeAll();
        }
        entries = unaffectedEntries;
        for (var entry : affected) {
            var mastered = entry.getValue();
            boolean frozen = !mastered.frozenUntil.isEmpty();
            if (node.equals(outbox.self()) || !mastered.isPrivateTo(outbox.self())) {
                locks += mastered.drop(id -> id.node().equals(node), true);
            }
            adjust(entry.getKey(), mastered);
            thawed += frozen && mastered.frozenUntil.isEmpty() ? 1 : 0;
        }
        return new LockEffect.Freed(node, locks, thawed);
    }

    /**
     * Brings the queues into line with what the holders tell at a new epoch.
     *
     * @param before    the last epoch whose locks are known
     * @param now       the new one
     * @param held      by node, its locks on what this node masters, also on what it masters from now on
     * @param elsewhere whether a resource of this node's part of the directory has a living master. Who tells a lock on
     *                  it as one of a lost master has not heard yet that the lock ended there: that master had let go
     *                  of the resource, or it would have no other
     * @param more      whether another partition may have acted, so that any victim may hold what a lost master had
     * @param lostTo    whom the resources that come to this node have to wait for
     */
    void rebuild(EpochMembers before, EpochMembers now, Map<NodeId, List<HeldLock>> held,
            Predicate<LockResource> elsewhere, boolean more, SortedSet<NodeId> lostTo) {
        assert !granting : "queues are rebuilt while they grant";
        var told = byResource(held);
        var unfenced = victims.among(lostTo);
        var allVictims = victims.all();
        boolean selfStays = now.hasStill(outbox.self(), before) && !victims.has(outbox.self());
        if (!selfStays) {
            closeAll();
        }
        told.keySet().stream().filter(this::has).forEach(resource -> close(resource, resources.get(resource)));
        affected.forEach(entry -> {
            var mastered = entry.getValue();
            if (more && mastered.inherited) {
                // Even if the lost master is settled by now: it may have granted locks in another partition first.
                mastered.frozenUntil = allVictims;
            }
            var locks = told.getOrDefault(entry.getKey(), Collections.emptyMap());
            if (!selfStays || !locks.isEmpty() || !mastered.isPrivateTo(outbox.self())) {
                align(mastered, before, now, locks);
            }
        });
        told.forEach((resource, locks) -> {
            if (!has(resource) && !elsewhere.test(resource)
                    && locks.values().stream().anyMatch(HeldLock::masterLost)) {
                var mastered = create(resource);
                affected.add(Map.entry(resource, mastered));
                mastered.frozenUntil = unfenced;
                mastered.inherited = true;
                restoreInOrder(mastered, locks);
                judgeValue(mastered, locks.values());
            }
        });
    }

    /** In any other order, each lock would have to search the queue for its place. */
    private static void restoreInOrder(LockQueues queues, Map<LockId, HeldLock> locks) {
        var sorted = new ArrayList<>(locks.entrySet());
        sorted.sort(Comparator.comparingLong(lock -> lock.getValue().ticket()));
        sorted.forEach(lock -> queues.restore(lock.getKey(), lock.getValue()));
    }

    private static Map<LockResource, Map<LockId, HeldLock>> byResource(Map<NodeId, List<HeldLock>> held) {
        var sorted = new LinkedHashMap<LockResource, Map<LockId, HeldLock>>();
        held.forEach((node, locks) -> locks.forEach(lock -> sorted
                .computeIfAbsent(lock.resource(), _ -> new TreeMap<>())
                .put(new LockId(node, lock.number()), lock)));
        return sorted;
    }

    private void align(LockQueues queues, EpochMembers before, EpochMembers now, Map<LockId, HeldLock> told) {
        queues.drop(id -> !id.node().equals(outbox.self()) && !victims.has(id.node()) && !told.containsKey(id)
                && now.hasStill(id.node(), before), false);
        // Of one that is gone and settled, or has started anew, nothing is left; it may have changed the value.
        queues.drop(id -> !victims.has(id.node()) && !now.hasStill(id.node(), before), true);
        queues.silence(id -> victims.has(id.node()));
        told.forEach(queues::restore);
    }

    private static void judgeValue(LockQueues queues, Collection<HeldLock> locks) {
        // Whoever protects more than CR has kept writers away since it read the value.
        boolean sure = locks.stream().anyMatch(lock -> lock.granted().number() > LockMode.CR.number());
        boolean used = locks.stream().anyMatch(lock -> lock.usesValue() || lock.value().present());
        queues.valueAfterLoss(sure, used);
    }

    /** Ages the unused resources: each expires at its second sweep, unless it was used meanwhile. */
    void sweep() {
        sweeps++;
    }

    boolean hasUnused() {
        return !unused.isEmpty();
    }

    /** Whether an unused resource has expired, or there are too many. */
    boolean hasSurplus() {
        return hasUnused() && (unused.size() > tuning.remembered() || sweeps - unused.firstEntry().getValue() >= 2);
    }

    /**
     * Drops a slice of the surplus, and returns it for the caller to tell the directory.
     *
     * @param wanted resources to keep, because the directory may be about to name this node as their master
     */
    List<LockResource> dropSurplus(Predicate<LockResource> wanted) {
        var dropped = new ArrayList<LockResource>();
        for (int i = 0; i < tuning.slice() && hasSurplus(); i++) {
            var resource = unused.pollFirstEntry().getKey();
            var mastered = resources.get(resource);
            mastered.listed = false;
            // One with locks is listed again when the last goes, and a frozen one when it thaws.
            boolean droppable = mastered.isUnused() && mastered.frozenUntil.isEmpty();
            if (droppable && (mastered.reused || wanted.test(resource))) {
                list(resource, mastered);
            } else if (droppable) {
                resources.remove(resource);
                dropped.add(resource);
            }
        }
        return dropped;
    }

    /** Forgets everything: this node's knowledge is of a course of events that the others do not share. */
    void reset() {
        granting = false;
        entries = 0;
        unaffectedEntries = 0;
        affected.clear();
        resources.clear();
        unused.clear();
    }

    /** Every lock that other nodes have here. */
    Stream<DlmReply.LockLine> othersLocks(String lockspace) {
        return resources.entrySet().stream().filter(entry -> entry.getKey().lockspace().equals(lockspace))
                .flatMap(entry -> entry.getValue().all().stream()
                        .filter(copy -> !copy.id().node().equals(outbox.self()))
                        .map(copy -> new DlmReply.LockLine(copy.id().number(), copy.id().node().number(),
                                outbox.self().number(), entry.getKey(), copy.granted, copy.requested, false, 0,
                                entry.getValue().value().hex(), entry.getValue().value().sequence(),
                                copy.flags().bits())));
    }
}
