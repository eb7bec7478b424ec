package org.quorate.rgmanager.core.replication;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.RetrySchedule;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/** The recent failures of one kind of start on each node, and the pause that each has earned. */
final class Setbacks {
    /** A failure that comes this long after the last pause counts as the first. */
    private static final Duration MEMORY = Duration.ofMinutes(2);

    private final CoreContext context;
    private final ServiceName service;
    /** The last failure on each node; an entry counts only as long as {@link #find} returns it. */
    private final SortedMap<Integer, Setback> byNode = new TreeMap<>();

    private record Setback(int count, Moment due, long joining) {}

    Setbacks(CoreContext context, ServiceName service) {
        this.context = context;
        this.service = service;
    }

    /**
     * Notes a failure.
     *
     * @param free how many in a row bring no pause
     */
    void add(int node, int free) {
        int count = count(node) + 1;
        var pause = RetrySchedule.delay(Math.max(0, count - free));
        byNode.put(node, new Setback(count, context.now().plus(pause), joining(node)));
        context.wake(pause, new ServicesEvent.PlanDue(service));
    }

    int count(int node) {
        return find(node).map(Setback::count).orElse(0);
    }

    boolean isDue(int node) {
        return find(node).filter(setback -> context.now().isBefore(setback.due())).isEmpty();
    }

    void clear(int node) {
        byNode.remove(node);
    }

    void clear() {
        byNode.clear();
    }

    private Optional<Setback> find(int node) {
        return Optional.ofNullable(byNode.get(node)).filter(setback -> setback.joining() == joining(node)
                && context.now().isBefore(setback.due().plus(MEMORY)));
    }

    private long joining(int node) {
        return context.members().managers().getOrDefault(node, 0L);
    }
}
