package org.quorate.dlm.core.queue;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.quorate.api.dlm.DlmReply.Completed;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.StoredValue;
import org.quorate.dlm.core.queue.GrantRule.Queue;
import org.quorate.protocol.cman.NodeId;

/**
 * One resource on its master: who has it, who wants to change its mode, who waits, and what its value block holds.
 *
 * <p>While it is closed (no quorum, or a victim might hold what we do not know of) nothing is granted: requests are
 * kept undecided in the order of their arrival, also those that must not wait, and only giving up takes effect.
 */
public class LockQueues {
    private final Consumer<QueueOutcome> say;
    private final GrantRule rule = new GrantRule();
    /** Requests that came while the queues were closed; empty, and shared, while {@link #open}. */
    private Map<LockId, MasterCopy> undecided = Collections.emptyMap();
    /** The resource's value block; cleared when its last lock goes. */
    private StoredValue value = StoredValue.NONE;
    /** The highest queue position given out or restored; only grows. */
    private long lastTicket;
    /** Whether requests are decided; while false, locks can only be given up or lowered. */
    private boolean open;

    public LockQueues(Consumer<QueueOutcome> say) {
        this.say = say;
    }

    /** A new lock is asked for. */
    public void request(LockId id, int turn, LockMode mode, LockFlags flags) {
        var known = find(id);
        if (known.isPresent()) {
            assert known.get().turn >= turn : id + " is asked for twice";
            repeat(known.get());
            return;
        }
        decideOrKeep(new MasterCopy(id).asks(turn, mode, flags, ValueBlock.ZERO));
    }

    /** A holder wants another mode. */
    public void convert(LockId id, int turn, LockMode mode, LockFlags flags, ValueBlock offered) {
        var copy = find(id).orElseThrow(() -> new AssertionError(id + " converts what it does not hold"));
        if (copy.turn >= turn) {
            repeat(copy);
            return;
        }
        assert copy.queue == Queue.GRANTED && copy.requested == LockMode.IV : id + " converts while it waits";
        copy.asks(turn, mode, flags, offered);
        if (mode.isAtMost(copy.granted)) {
            // A weaker mode conflicts with nothing new, so it is granted even while the queues are closed.
            grant(copy, mode);
            grantPending();
        } else {
            decideOrKeep(copy);
        }
    }

    /** A lock is given up, whatever state it is in. */
    public void unlock(LockId id, int turn, LockFlags flags, ValueBlock offered) {
        var known = find(id);
        if (known.isPresent()) {
            var copy = known.get();
            value = value.after(copy.granted, LockMode.NL, flags, offered);
            remove(copy);
        }
        int result = flags.has(LockFlag.QUIET) ? PeerMessage.Answer.UNAWAITED : 0;
        say.accept(new QueueOutcome.Answered(id, turn, LockStatus.EUNLOCK, LockMode.IV, result, value, 0));
        grantPending();
        clearIfUnused();
    }

    /** The operation of this turn is given up if it waits still; if it ended, its end has been told already. */
    public void cancel(LockId id, int turn) {
        var known = find(id).filter(copy -> copy.turn == turn && copy.requested != LockMode.IV);
        if (known.isEmpty()) {
            return;
        }
        var copy = known.get();
        silence(copy);
        copy.lastStatus = LockStatus.ECANCEL;
        repeat(copy);
        grantPending();
        clearIfUnused();
    }

    /** Whether anything may be granted here from now on. */
    public void open(boolean mayGrant) {
        if (open == mayGrant) {
            return;
        }
        open = mayGrant;
        if (open) {
            List<MasterCopy> arrived = undecided.isEmpty() ? List.of()
                    : undecided.values().stream().sorted(GrantRule.ORDER).toList();
            undecided = Collections.emptyMap();
            grantPending();
            arrived.forEach(this::decide);
        }
    }

    public boolean isOpen() {
        return open;
    }

    /** Removes locks and returns their number. A writer that goes uncleanly invalidates the value block. */
    public int drop(Predicate<LockId> gone, boolean uncleanly) {
        int dropped = 0;
        for (var copy : all()) {
            if (gone.test(copy.id())) {
                dropped++;
                if (uncleanly && copy.isWriter()) {
                    value = value.invalid();
                }
                remove(copy);
            }
        }
        if (dropped > 0) {
            grantPending();
            clearIfUnused();
        }
        return dropped;
    }

    /** A victim asks for nothing any more, but has what it had. */
    public void silence(Predicate<LockId> victims) {
        for (var copy : all()) {
            if (victims.test(copy.id())) {
                silence(copy);
            }
        }
    }

    /** What a holder tells of its lock at a new epoch. The queues are closed meanwhile. */
    public void restore(LockId id, HeldLock held) {
        assert !open : "restored while it grants";
        value = value.orLater(held.value());
        var known = find(id);
        if (known.isPresent() && known.get().turn == held.turn()) {
            // We have done all that was asked; the holder may not have heard of it.
            var copy = known.get();
            rule.update(copy, () -> copy.told = LockMode.IV);
            if (held.awaiting()) {
                repeat(copy);
            }
            return;
        }
        known.ifPresent(this::remove);
        var copy = new MasterCopy(id).asks(held.turn(), held.requested(), held.flags(), ValueBlock.ZERO);
        copy.granted = held.granted();
        copy.ticket = held.ticket();
        copy.lastStatus = held.requested() == LockMode.IV ? LockStatus.GRANTED : LockStatus.EINPROG;
        if (held.awaiting() && held.requested() == LockMode.IV) {
            // It never came here: the holder will ask again, in the same turn.
            copy.turn--;
        }
        lastTicket = Math.max(lastTicket, held.ticket());
        place(copy);
    }

    /** A value whose last writer may be lost with its master; {@code sure} if a holder excludes that. */
    public void valueAfterLoss(boolean sure, boolean used) {
        if (!sure && used) {
            value = value.doubtful();
        }
    }

    private void place(MasterCopy copy) {
        if (copy.requested == LockMode.IV) {
            rule.add(Queue.GRANTED, copy);
        } else if (copy.has(LockFlag.NOQUEUE)) {
            if (copy.granted != LockMode.IV) {
                rule.add(Queue.GRANTED, copy);
            }
            keep(copy);
        } else {
            rule.add(copy.granted == LockMode.IV ? Queue.WAITING : Queue.CONVERTING, copy);
        }
    }

    private void keep(MasterCopy copy) {
        if (undecided.isEmpty()) {
            undecided = new LinkedHashMap<>(2);
        }
        undecided.put(copy.id(), copy);
    }

    private void decideOrKeep(MasterCopy copy) {
        if (open) {
            decide(copy);
        } else {
            copy.ticket = ++lastTicket;
            keep(copy);
            answer(copy, LockStatus.EINPROG);
        }
    }

    private void decide(MasterCopy copy) {
        boolean conversion = copy.granted != LockMode.IV;
        var now = rule.choice(copy, true);
        if (now.isPresent()) {
            grantChosen(copy, now.get());
        } else if (conversion && !copy.has(LockFlag.NOQUEUE) && rule.deadlocks(copy)) {
            resolve(copy);
        } else {
            queueOrRefuse(copy);
        }
        // Also after a new lock: with HEADQUE it may be grantable now, and with NOORDER it may block those it overtook.
        grantPending();
    }

    private void resolve(MasterCopy copy) {
        if (copy.has(LockFlag.CONVDEADLK)) {
            rule.update(copy, () -> copy.granted = LockMode.NL);
            copy.statusFlags |= Completed.DEMOTED;
            grantConverting();
            var now = rule.choice(copy, true);
            if (now.isPresent()) {
                grantChosen(copy, now.get());
                return;
            }
        } else if (!copy.has(LockFlag.NODLCKWT)) {
            copy.requested = LockMode.IV;
            answer(copy, LockStatus.EDEADLK);
            return;
        }
        queueOrRefuse(copy);
    }

    private void queueOrRefuse(MasterCopy copy) {
        boolean conversion = copy.granted != LockMode.IV;
        var wanted = copy.requested;
        if (copy.has(LockFlag.NOQUEUE)) {
            // Cleared, so that nothing later takes the mode refused for one that is waited for.
            copy.requested = LockMode.IV;
            answer(copy, LockStatus.EAGAIN);
            if (copy.has(LockFlag.NOQUEUEBAST)) {
                rule.holdersToNotify(wanted).forEach(holder -> tellBlocking(holder, copy, wanted));
                rule.list(Queue.CONVERTING).forEach(holder -> tellBlocking(holder, copy, wanted));
            }
            clearIfUnused();
            return;
        }
        rule.remove(copy);
        enqueue(conversion ? Queue.CONVERTING : Queue.WAITING, copy);
        answer(copy, LockStatus.EINPROG);
        rule.holdersToNotify(wanted).forEach(holder -> tellBlocking(holder, copy, wanted));
    }

    private void enqueue(Queue queue, MasterCopy copy) {
        if (copy.has(LockFlag.HEADQUE)) {
            copy.ticket = rule.head(queue) == null ? ++lastTicket : rule.head(queue).ticket - 1;
        } else if (copy.ticket == 0) {
            copy.ticket = ++lastTicket;
        }
        rule.add(queue, copy);
    }

    private void tellBlocking(MasterCopy holder, MasterCopy blocked, LockMode wanted) {
        if (holder != blocked) {
            tellBlocking(holder, wanted);
        }
    }

    private void tellBlocking(MasterCopy holder, LockMode wanted) {
        if (holder.needsNotice(wanted)) {
            rule.update(holder, () -> holder.told = wanted);
            say.accept(new QueueOutcome.Blocks(holder.id(), wanted));
        }
    }

    private void grantPending() {
        if (!open) {
            return;
        }
        assert undecided.isEmpty() : "open queues have undecided requests";
        if (rule.head(Queue.CONVERTING) == null && rule.head(Queue.WAITING) == null) {
            return;
        }
        grantConverting();
        if (rule.isStrictlyOrdered()) {
            grantFromHead(Queue.WAITING);
        } else {
            rule.list(Queue.WAITING).forEach(this::tryGrant);
        }
        tellWhoBlocks();
    }

    private void grantConverting() {
        do {
            grantFromHead(Queue.CONVERTING);
        } while (!rule.isStrictlyOrdered() && rule.list(Queue.CONVERTING).stream().anyMatch(this::tryGrant));
    }

    private void grantFromHead(Queue queue) {
        var head = rule.head(queue);
        while (head != null && tryGrant(head)) {
            head = rule.head(queue);
        }
    }

    private boolean tryGrant(MasterCopy queued) {
        var mode = rule.choice(queued, false);
        mode.ifPresent(chosen -> grantChosen(queued, chosen));
        return mode.isPresent();
    }

    /** Notifies each holder of the highest mode that it blocks. That need not be the highest waited for: PR, CW. */
    private void tellWhoBlocks() {
        for (int number = LockMode.EX.number(); number > LockMode.NL.number(); number--) {
            var wanted = LockMode.of(number);
            if (rule.isWanted(wanted)) {
                rule.holdersToNotify(wanted).forEach(holder -> tellBlocking(holder, wanted));
            }
        }
    }

    private void grantChosen(MasterCopy copy, LockMode mode) {
        if (mode != copy.requested) {
            copy.statusFlags |= Completed.ALTMODE;
        }
        grant(copy, mode);
    }

    private void grant(MasterCopy copy, LockMode mode) {
        value = value.after(copy.granted, mode, copy.flags(), copy.offered);
        remove(copy);
        copy.granted = mode;
        copy.requested = LockMode.IV;
        copy.resetNotices();
        rule.add(Queue.GRANTED, copy);
        assert !rule.conflicts(copy, mode) : copy.id() + " was granted " + mode + " beside what excludes it";
        answer(copy, LockStatus.GRANTED);
    }

    private void answer(MasterCopy copy, LockStatus status) {
        copy.lastStatus = status;
        repeat(copy);
    }

    private void repeat(MasterCopy copy) {
        int flags = copy.statusFlags;
        if (copy.lastStatus == LockStatus.GRANTED && !value.valid()) {
            flags |= Completed.VALNOTVALID;
        }
        say.accept(new QueueOutcome.Answered(
                copy.id(), copy.turn, copy.lastStatus, copy.granted, flags, value, copy.ticket));
    }

    private void silence(MasterCopy copy) {
        remove(copy);
        copy.requested = LockMode.IV;
        if (copy.granted != LockMode.IV) {
            rule.add(Queue.GRANTED, copy);
        }
    }

    private void remove(MasterCopy copy) {
        rule.remove(copy);
        undecided.remove(copy.id());
    }

    private void clearIfUnused() {
        // Most resources never have a value, and a new object for each unlock would keep the collector busy.
        if (isUnused() && (value.sequence() != 0 || !value.valid())) {
            value = value.cleared();
        }
    }

    /** Whether nobody has or wants anything here. */
    public boolean isUnused() {
        return rule.isEmpty() && undecided.isEmpty();
    }

    /** Whether there is at most one lock here, and it is this node's. */
    public boolean isPrivateTo(NodeId node) {
        return undecided.isEmpty() && rule.isPrivateTo(node);
    }

    /** The number of queue entries. A conversion that arrived while the queues are closed has two. */
    public int size() {
        return rule.size() + undecided.size();
    }

    public boolean has(LockId id) {
        return find(id).isPresent();
    }

    /** Every lock here, in a fixed order. */
    public List<MasterCopy> all() {
        var all = rule.all();
        if (!undecided.isEmpty()) {
            undecided.values().stream().filter(copy -> copy.granted == LockMode.IV).forEach(all::add);
        }
        return all;
    }

    private Optional<MasterCopy> find(LockId id) {
        var queued = rule.find(id);
        return Optional.ofNullable(queued != null ? queued : undecided.get(id));
    }

    public StoredValue value() {
        return value;
    }
}
