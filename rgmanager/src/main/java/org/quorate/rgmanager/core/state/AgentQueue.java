package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.time.Moment;

/**
 * Limits how many agents compete for the processors. A call takes a slot for its first half second only: one that runs
 * longer mostly waits for something, and agents that hang must not keep others from running.
 */
final class AgentQueue {
    static final int SLOTS = 16;
    static final Duration SLOT_TIME = Duration.ofMillis(500);

    /** The calls that have not begun, in the order in which they will. At most one for each service. */
    private final SortedSet<Waiting> waiting = new TreeSet<>(Comparator.comparing(Waiting::priority)
            .thenComparingLong(Waiting::ticket).thenComparing(Waiting::service));
    /** The waiting calls by service. */
    private final SortedMap<ServiceName, Waiting> byService = new TreeMap<>();
    /** The calls that have a slot, oldest first. Those that run at once may make them more than {@link #SLOTS}. */
    private final SequencedMap<ServiceName, Moment> slots = new LinkedHashMap<>();
    /** The check that began last. While it has no slot another may begin, so that checks never starve. */
    private Optional<ServiceName> lastCheck = Optional.empty();

    /**
     * A call that waits for its turn.
     *
     * @param ticket the same for all calls of one traversal, so that a traversal that has begun ends before later ones
     * begin
     */
    record Waiting(ServiceName service, RunAgent agent, AgentPriority priority, long ticket) {}

    void add(Waiting call) {
        assert !byService.containsKey(call.service()) : call.service() + " has two agent calls";
        byService.put(call.service(), call);
        waiting.add(call);
    }

    Optional<Waiting> find(ServiceName service) {
        return Optional.ofNullable(byService.get(service));
    }

    Optional<Waiting> remove(ServiceName service) {
        var call = Optional.ofNullable(byService.remove(service));
        call.ifPresent(waiting::remove);
        return call;
    }

    /** Removes the call that may begin now, if any, and gives it a slot. */
    Optional<Waiting> next(Moment now) {
        while (!slots.isEmpty() && !now.isBefore(nextFreeSlot())) {
            ended(slots.firstEntry().getKey());
        }
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        boolean room = slots.size() < SLOTS || waiting.getFirst().priority() == AgentPriority.AT_ONCE;
        var next = room ? Optional.of(waiting.getFirst()) : starvedCheck();
        next.ifPresent(call -> {
            remove(call.service());
            slots.putLast(call.service(), now);
            lastCheck = call.priority() == AgentPriority.CHECK ? Optional.of(call.service()) : lastCheck;
        });
        return next;
    }

    private Optional<Waiting> starvedCheck() {
        var last = waiting.getLast();
        if (lastCheck.isPresent() || last.priority() != AgentPriority.CHECK) {
            return Optional.empty();
        }
        return Optional.of(waiting.tailSet(new Waiting(last.service(), last.agent(), AgentPriority.CHECK, 0)).first());
    }

    /** Frees the slot of a service's call. */
    void ended(ServiceName service) {
        slots.remove(service);
        lastCheck = lastCheck.filter(checked -> !checked.equals(service));
    }

    int size() {
        return waiting.size();
    }

    /** When the oldest call loses its slot; there must be one. */
    Moment nextFreeSlot() {
        return slots.firstEntry().getValue().plus(SLOT_TIME);
    }
}
