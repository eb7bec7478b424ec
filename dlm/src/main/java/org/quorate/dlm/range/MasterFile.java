package org.quorate.dlm.range;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.dlm.range.RangeMessage.Ask;
import org.quorate.dlm.range.RangeTable.Change;

/** The master's record of one file. Each open request is in exactly one place: undecided, blocked or offered. */
final class MasterFile {
    private static final Comparator<OwnedRange> BY_OWNER =
            Comparator.comparing(OwnedRange::node).thenComparingLong(OwnedRange::owner);
    private static final Comparator<Request> BY_ARRIVAL = Comparator.comparingLong(Request::arrival);

    /** The exclusive ranges that the master's table has in this file. */
    private final IntervalTree<OwnedRange> exclusive = new IntervalTree<>(Function.identity(), BY_OWNER);
    /** The shared ranges that the master's table has in this file. */
    private final IntervalTree<OwnedRange> shared = new IntervalTree<>(Function.identity(), BY_OWNER);
    /** Requests that are new or have been woken. A woken one keeps its place, so later ones do not overtake it. */
    private final NavigableSet<Request> undecided = new TreeSet<>(BY_ARRIVAL);
    /** Waiting requests, each of which conflicts with a held range. */
    private final IntervalTree<Request> blocked = new IntervalTree<>(Request::range, BY_ARRIVAL);
    /** The request whose node has neither taken nor refused its offer, or null. */
    private Request offered;

    /** An open request, numbered in the order of arrival at the master. */
    record Request(long arrival, Ask ask) {
        OwnedRange range() {
            return ask.range();
        }
    }

    void add(Request request) {
        undecided.add(request);
    }

    /** Removes the request whose turn it is. No request has its turn while an offer is open. */
    Optional<Request> next() {
        return Optional.ofNullable(offered == null ? undecided.pollFirst() : null);
    }

    void block(Request request) {
        blocked.add(request);
    }

    void offer(Request request) {
        offered = request;
    }

    void remove(Request request) {
        if (request.equals(offered)) {
            offered = null;
        } else if (!undecided.remove(request)) {
            blocked.remove(request);
        }
    }

    /** A range of another owner that conflicts with this one. */
    Optional<OwnedRange> conflictWith(OwnedRange wanted) {
        Predicate<OwnedRange> foreign = held -> !held.isSiblingOf(wanted);
        var conflict = exclusive.first(wanted, foreign);
        return conflict.isEmpty() && wanted.exclusive() ? shared.first(wanted, foreign) : conflict;
    }

    void apply(Change change) {
        change.removed().forEach(range -> treeOf(range).remove(range));
        change.added().forEach(range -> treeOf(range).add(range));
    }

    /** Wakes the requests that wait for bytes which lie in both ranges. */
    void wake(OwnedRange held, OwnedRange weakened) {
        var freed = held.between(Math.max(held.start(), weakened.start()), Math.min(held.end(), weakened.end()));
        for (var request : blocked.overlapping(freed)) {
            blocked.remove(request);
            undecided.add(request);
        }
    }

    boolean isUnused() {
        return offered == null && undecided.isEmpty() && blocked.isEmpty() && exclusive.isEmpty() && shared.isEmpty();
    }

    private IntervalTree<OwnedRange> treeOf(OwnedRange range) {
        return range.exclusive() ? exclusive : shared;
    }
}
