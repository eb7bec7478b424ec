package org.quorate.dlm.range;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** This node's F_SETLKW requests that have no answer yet. */
final class Waiters {
    private static final Comparator<Waiter> BY_OWNER = Comparator.<Waiter>comparingLong(one -> one.request().inode())
            .thenComparingLong(one -> one.request().owner()).thenComparingLong(Waiter::id);

    /** All waiters, the oldest first. */
    private final SortedMap<Long, Waiter> byId = new TreeMap<>();
    /** The same waiters, by file and owner. */
    private final NavigableSet<Waiter> byOwner = new TreeSet<>(BY_OWNER);
    /** The ids of the waiters whose process has sent a close for the file since, and so may have been killed. */
    private final SortedSet<Long> suspects = new TreeSet<>();

    record Waiter(long id, RangeRequest request) {}

    void add(Waiter waiter) {
        byId.put(waiter.id(), waiter);
        byOwner.add(waiter);
    }

    void remove(Waiter waiter) {
        byId.remove(waiter.id());
        byOwner.remove(waiter);
        suspects.remove(waiter.id());
    }

    int size() {
        return byId.size();
    }

    List<Waiter> all() {
        return List.copyOf(byId.values());
    }

    Optional<Waiter> withId(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The waiters that the kernel cannot tell from this request by their fields, the oldest first. */
    List<Waiter> matching(RangeRequest request) {
        return ofOwner(request).stream().filter(waiter -> waiter.request().pid() == request.pid()
                && waiter.request().start() == request.start() && waiter.request().end() == request.end()
                && waiter.request().exclusive() == request.exclusive()).toList();
    }

    /**
     * Notes an unlock or a close, and returns the waiters that it shows to be abandoned.
     *
     * <p>Linux 6.1 reports a killed waiter by a close, which looks the same as the close of a descriptor by another
     * thread. But the kernel sends an ordinary close or unlock only if it releases something, and a killed process that
     * holds ranges sends a second close when it exits. So the first close that releases something only makes the
     * process's waiters suspects. A second close confirms the suspicion, and so does any request that releases nothing.
     */
    List<Waiter> abandonedAfter(RangeRequest unlock, boolean releases) {
        boolean close = !unlock.wantsAnswer();
        var waiters = ofOwner(unlock);
        if (close && !releases) {
            suspect(waiters, unlock.pid());
        }
        var abandoned = waiters.stream().filter(one -> (close || !releases) && suspects.contains(one.id())).toList();
        if (close) {
            suspect(waiters, unlock.pid());
        }
        return abandoned;
    }

    private void suspect(SortedSet<Waiter> waiters, int pid) {
        waiters.stream().filter(waiter -> waiter.request().pid() == pid).forEach(waiter -> suspects.add(waiter.id()));
    }

    private SortedSet<Waiter> ofOwner(RangeRequest request) {
        return byOwner.subSet(new Waiter(Long.MIN_VALUE, request), new Waiter(Long.MAX_VALUE, request));
    }
}
