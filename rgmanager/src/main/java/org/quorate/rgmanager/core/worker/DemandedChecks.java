package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.cli.ShortList;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.CheckMemory.Demand;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/**
 * A round of status checks of all services that this node supervises, on an administrator's demand. The checks take
 * turns, also within {@code status_child_max}, and a failed one is recovered from like a regular one.
 */
public final class DemandedChecks {
    /** A round is given up when no check has ended for this long. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** Regular checks would wait behind a long queue of these. */
    private static final int AT_ONCE = 16;

    private final CoreContext context;
    private final Workers workers;
    /** Who awaits the current round; empty if there is none. */
    private final List<Consumer<List<String>>> askers = new ArrayList<>();
    /** Who asked after the current round had begun. Its results may be too old for them, so they share the next. */
    private final List<Consumer<List<String>>> later = new ArrayList<>();
    /** The services of the round whose check has not begun. */
    private final SortedSet<ServiceName> waiting = new TreeSet<>();
    /** The resources of the services whose check has begun and has no result yet. */
    private final SortedMap<ServiceName, List<TreeNode>> running = new TreeMap<>();
    /** The services of the round that have failed their check. */
    private final SortedSet<ServiceName> failed = new TreeSet<>();
    /** Those whose check has left out a resource, or has not ended in time. */
    private final SortedSet<ServiceName> unchecked = new TreeSet<>();
    /** When the round is given up; each result moves it. */
    private Moment deadline;
    /** When the last timer ends; never after {@link #deadline}. */
    private Moment wakeAt;

    public DemandedChecks(CoreContext context, Workers workers) {
        this.context = context;
        this.workers = workers;
        deadline = context.now();
        wakeAt = deadline;
    }

    /** Asks for a round; {@code then} gets a sentence for each kind of trouble, and none if all have passed. */
    public void demand(Consumer<List<String>> then) {
        later.add(then);
    }

    /** Collects the results, and begins as many checks as there are free slots. */
    public void look() {
        while (!askers.isEmpty() || !later.isEmpty()) {
            if (askers.isEmpty()) {
                beginRound();
            }
            do {
                List.copyOf(running.keySet()).forEach(this::collect);
            } while (beginNext());
            if (context.now().isBefore(deadline) && !(waiting.isEmpty() && running.isEmpty())) {
                setTimer();
                return;
            }
            endRound();
        }
    }

    private void beginRound() {
        askers.addAll(later);
        later.clear();
        workers.services().stream().filter(service -> checksOf(service).isSupervised()).forEach(waiting::add);
        deadline = context.now().plus(PATIENCE);
    }

    private boolean beginNext() {
        if (running.size() >= AT_ONCE || !context.configuration().slots().hasFree()) {
            return false;
        }
        var next = waiting.stream().filter(one -> checksOf(one).mayBegin() || !checksOf(one).isSupervised())
                .findFirst();
        next.ifPresent(waiting::remove);
        next.filter(one -> checksOf(one).isSupervised())
                .ifPresent(service -> running.put(service, checksOf(service).beginDemanded()));
        return next.isPresent();
    }

    /** A failure counts at once, since the recovery from it may take long. */
    private void collect(ServiceName service) {
        if (has(service, Demand.FAILED)) {
            failed.add(service);
        } else if (!workers.of(service).isIdle()) {
            return;
        } else if (has(service, Demand.OPEN) && checksOf(service).isSupervised()) {
            // An urgent check of another service may have taken the slot between two resources.
            (context.configuration().slots().hasFree() ? unchecked : waiting).add(service);
        }
        running.remove(service).forEach(use -> use.checks().endDemand());
        deadline = context.now().plus(PATIENCE);
    }

    private boolean has(ServiceName service, Demand state) {
        return running.get(service).stream().anyMatch(use -> use.checks().demand() == state);
    }

    private void setTimer() {
        if (!context.now().isBefore(wakeAt)) {
            wakeAt = deadline;
            context.wake(context.now().until(deadline), new ServicesEvent.RecoveryDue());
        }
    }

    private void endRound() {
        running.values().forEach(resources -> resources.forEach(use -> use.checks().endDemand()));
        unchecked.addAll(running.keySet());
        unchecked.addAll(waiting);
        var troubles = new ArrayList<String>();
        words("failed", failed).ifPresent(troubles::add);
        words("gave no result", unchecked).ifPresent(troubles::add);
        running.clear();
        List.of(waiting, failed, unchecked).forEach(SortedSet::clear);
        var answered = List.copyOf(askers);
        askers.clear();
        answered.forEach(then -> then.accept(troubles));
    }

    private Optional<String> words(String outcome, SortedSet<ServiceName> units) {
        var names = units.stream().map(unit -> context.configuration().replicated().serviceOf(unit).text()).distinct()
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of("the check of " + ShortList.ofServices(names) + " "
                + outcome + " on " + context.nameOf(context.self()));
    }

    private StatusChecks checksOf(ServiceName service) {
        return workers.of(service).checks();
    }
}
