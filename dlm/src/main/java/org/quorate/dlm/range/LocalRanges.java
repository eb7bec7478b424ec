package org.quorate.dlm.range;

import static org.quorate.dlm.range.RangeRequest.CANCEL;
import static org.quorate.dlm.range.RangeRequest.EAGAIN;
import static org.quorate.dlm.range.RangeRequest.EINTR;
import static org.quorate.dlm.range.RangeRequest.EINVAL;
import static org.quorate.dlm.range.RangeRequest.ENOENT;
import static org.quorate.dlm.range.RangeRequest.ENOLCK;
import static org.quorate.dlm.range.RangeRequest.LOCK;
import static org.quorate.dlm.range.RangeRequest.TEST;
import static org.quorate.dlm.range.RangeRequest.UNLOCK;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.dlm.range.RangeEffect.Answer;
import org.quorate.dlm.range.RangeEffect.Send;
import org.quorate.dlm.range.RangeMessage.Ask;
import org.quorate.dlm.range.RangeMessage.Offer;
import org.quorate.dlm.range.RangeMessage.Purpose;
import org.quorate.dlm.range.RangeMessage.Released;
import org.quorate.dlm.range.RangeMessage.Reply;
import org.quorate.dlm.range.RangeMessage.Report;
import org.quorate.dlm.range.RangeMessage.Taken;
import org.quorate.dlm.range.RangeMessage.ToMaster;
import org.quorate.dlm.range.RangeMessage.ToNode;
import org.quorate.dlm.range.RangeMessage.Withdrawn;
import org.quorate.dlm.range.Waiters.Waiter;
import org.quorate.protocol.cman.NodeId;

/** The ranges and the open requests of this node's processes. They outlast every term. */
final class LocalRanges {
    private final NodeId self;
    private final int limit;
    private final Consumer<RangeEffect> effects;
    /** The same ranges as in the kernel's own list: a lock enters with its answer, and leaves with the unlock. */
    private final RangeTable held = new RangeTable();
    /** While a term runs, its master has been asked for each of them. */
    private final Waiters waiters = new Waiters();
    /**
     * The requests that do not wait, in the order in which the kernel needs their answers. The master is asked only for
     * the first, so an offer can always be taken at once.
     */
    private final Deque<Queued> queue = new ArrayDeque<>();
    /** Whether the master of the running term has been asked for the first request of the queue. */
    private boolean firstAsked;
    /** The running term, or null while the lockspace is stopped. */
    private Term term;
    /** The master of the running term, or null. */
    private NodeId master;
    /** Whether the file system is unmounted. That is final. */
    private boolean left;
    /** The id of the next request. */
    private long nextId;

    /** A request in the queue. If it has an errno other than 0, it fails with that when its turn comes. */
    private record Queued(long id, RangeRequest request, int errno) {}

    LocalRanges(NodeId self, int limit, Consumer<RangeEffect> effects) {
        this.self = self;
        this.limit = limit;
        this.effects = effects;
    }

    void asked(RangeRequest request) {
        int errno = request.isValid() ? 0 : EINVAL;
        if (errno == 0 && request.operation() == UNLOCK) {
            errno = release(request);
        }
        if (!request.wantsAnswer()) {
            return;
        }
        if (!request.waits()) {
            queue.add(new Queued(nextId++, request, errno));
            advance();
        } else if (errno != 0) {
            answer(request.answered(-errno));
        } else if (left || held.size() + waiters.size() >= limit) {
            answer(request.answered(-ENOLCK));
        } else {
            var waiter = new Waiter(nextId++, request);
            waiters.add(waiter);
            ask(waiter.id(), Purpose.WAIT, request);
        }
    }

    /** Repeats the open requests and reports the ranges. The waiters go first, so that no new request overtakes one. */
    void run(Term newTerm, NodeId newMaster) {
        term = newTerm;
        master = newMaster;
        waiters.all().forEach(waiter -> ask(waiter.id(), Purpose.WAIT, waiter.request()));
        var ranges = held.all();
        int sent = 0;
        do {
            int next = Math.min(ranges.size(), sent + Report.MOST_RANGES);
            effects.accept(new Send(master, new Report(term, ranges.subList(sent, next), next == ranges.size())));
            sent = next;
        } while (sent < ranges.size());
        advance();
    }

    void stop() {
        term = null;
        master = null;
        firstAsked = false;
    }

    void leave() {
        stop();
        left = true;
        advance();
        waiters.all().forEach(waiter -> end(waiter, -ENOLCK));
    }

    void heard(ToNode message) {
        if (!message.term().equals(term)) {
            return;
        }
        switch (message) {
            case Offer offer when isFirst(offer.id()) -> offeredToFirst();
            // A waiter that has ended meanwhile has been withdrawn, which also ends its offer.
            case Offer offer -> waiters.withId(offer.id()).ifPresent(this::offeredTo);
            case Reply reply -> replied(reply);
        }
    }

    /** The master, if it owes an answer that no other owner's range can delay. */
    Optional<NodeId> awaited() {
        return firstAsked ? Optional.of(master) : Optional.empty();
    }

    /**
     * Applies an unlock at once and returns 0 or an errno. The kernel has removed the range from its own list before
     * it asks, so the unlock must not affect a lock that is answered later.
     */
    private int release(RangeRequest unlock) {
        var range = unlock.rangeOn(self);
        var change = held.toUnlock(range);
        // The kernel does not undo a refused unlock. So one that splits a range has room beyond the limit.
        if (change.growth() > 0 && held.size() >= 2L * limit) {
            return ENOLCK;
        }
        held.apply(change);
        boolean releases = !change.removed().isEmpty();
        // The kernel ignores the answer to a killed waiter, and a waiter that is alive after all must not hang.
        waiters.abandonedAfter(unlock, releases).forEach(waiter -> end(waiter, -EINTR));
        if (releases) {
            tell(now -> new Released(now, range));
        }
        return 0;
    }

    /** Answers the first requests of the queue as far as this node can do that alone, and asks for the next one. */
    private void advance() {
        while (!queue.isEmpty() && !firstAsked) {
            var first = queue.getFirst();
            var request = first.request();
            if (first.errno() != 0) {
                answerFirst(request.answered(-first.errno()));
            } else if (request.operation() == CANCEL) {
                answerFirst(request.answered(cancel(first)));
            } else if (left) {
                answerFirst(request.answered(request.operation() == UNLOCK ? 0 : -ENOLCK));
            } else if (term == null) {
                return;
            } else {
                firstAsked = true;
                ask(first.id(), purposeOf(request), request);
            }
        }
    }

    private static Purpose purposeOf(RangeRequest request) {
        return switch (request.operation()) {
            case LOCK -> Purpose.TRY;
            case TEST -> Purpose.TEST;
            default -> Purpose.CONFIRM;
        };
    }

    private int cancel(Queued cancel) {
        var found = waiters.matching(cancel.request()).stream().filter(one -> one.id() < cancel.id()).findFirst();
        found.ifPresent(this::withdraw);
        return found.isPresent() ? 0 : -ENOENT;
    }

    private boolean isFirst(long id) {
        return firstAsked && queue.getFirst().id() == id;
    }

    private void replied(Reply reply) {
        assert isFirst(reply.id()) : reply + " answers no request";
        var request = queue.getFirst().request();
        answerFirst(reply.conflict()
                .map(conflict -> request.operation() == TEST ? request.answered(conflict) : request.answered(-EAGAIN))
                .orElseGet(() -> request.answered(0)));
        advance();
    }

    private void offeredToFirst() {
        var first = queue.getFirst();
        answerFirst(first.request().answered(take(first.id(), first.request())));
        advance();
    }

    private void offeredTo(Waiter waiter) {
        waiters.remove(waiter);
        int result = take(waiter.id(), waiter.request());
        answer(waiter.request().answered(result));
        // The kernel gives an answer to the oldest of several equal waiters. If one of them stayed, the cancel of the
        // answered one would remove it, and its thread would hang.
        waiters.matching(waiter.request()).forEach(equal -> end(equal, result));
    }

    /** Takes an offer if the limit allows that, and returns the result for the kernel. */
    private int take(long id, RangeRequest request) {
        var change = held.toLock(request.rangeOn(self));
        if (change.growth() > 0 && held.size() + waiters.size() + change.growth() > limit) {
            tell(now -> new Withdrawn(now, id));
            return -ENOLCK;
        }
        held.apply(change);
        tell(now -> new Taken(now, id));
        return 0;
    }

    private void end(Waiter waiter, int result) {
        withdraw(waiter);
        answer(waiter.request().answered(result));
    }

    private void withdraw(Waiter waiter) {
        waiters.remove(waiter);
        tell(now -> new Withdrawn(now, waiter.id()));
    }

    private void ask(long id, Purpose purpose, RangeRequest request) {
        tell(now -> new Ask(now, id, purpose, request.rangeOn(self)));
    }

    /** A stopped node sends nothing, since its next report has the outcome. */
    private void tell(Function<Term, ToMaster> message) {
        if (term != null) {
            effects.accept(new Send(master, message.apply(term)));
        }
    }

    private void answerFirst(RangeRequest answer) {
        queue.removeFirst();
        firstAsked = false;
        answer(answer);
    }

    private void answer(RangeRequest answer) {
        effects.accept(new Answer(answer));
    }
}
