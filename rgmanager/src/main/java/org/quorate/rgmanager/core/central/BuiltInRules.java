package org.quorate.rgmanager.core.central;

import static org.quorate.api.rgmanager.ServiceState.RECOVERING;
import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.request.RefusalReasons;

/** The default handling of an event, unless a script stops processing: the default trigger. */
public final class BuiltInRules {
    private final MasterView cluster;
    private final ServiceOperations orders;
    private final Placing placing;
    private final Candidates candidates;
    private final UserRequests requests;
    private final Predicate<ServiceName> recoveryQueued;
    private final Consumer<ServiceName> later;
    /** Exclusive services that could not be placed; changes of other services do not retry them. */
    private final SortedSet<ServiceName> foundNoRoom = new TreeSet<>();
    /** Running services whose move waits for fencing; each has been given to {@link #later}. */
    private final SortedSet<ServiceName> postponed = new TreeSet<>();

    /**
     * Rules over these surroundings.
     *
     * @param recoveryQueued whether it will be decided yet how a service is to recover
     * @param later      given services that cannot be decided about now, since something is going on with them or they
     *                   are frozen
     */
    public BuiltInRules(MasterView cluster, Predicate<ServiceName> recoveryQueued, Consumer<ServiceName> later) {
        this.cluster = cluster;
        this.recoveryQueued = recoveryQueued;
        this.later = later;
        orders = new ServiceOperations(cluster);
        placing = new Placing(cluster, orders);
        candidates = new Candidates(cluster);
        requests = new UserRequests(cluster, orders, placing, candidates);
    }

    /** Decides. */
    public EventStep decide(CentralEvent event) {
        IntFunction<EventStep> over = EventStep.Over::new;
        return switch (event) {
            case CentralEvent.Node _, CentralEvent.Maintenance _ -> {
                foundNoRoom.clear();
                yield each(byPriority(), this::deferOrPlace, over);
            }
            case CentralEvent.Configuration _, CentralEvent.Review _ -> {
                foundNoRoom.clear();
                yield each(byPriority(), this::startIfNobodyRunsIt, over);
            }
            case CentralEvent.BecameIdle(var service) -> lookAgain(service, over);
            case CentralEvent.Service service -> recover(service, _ -> follow(service, over));
            case CentralEvent.User user -> {
                foundNoRoom.remove(user.service());
                yield requests.carryOut(user, over);
            }
        };
    }

    /** Whether a move of this service is postponed and still cannot be made. */
    public boolean waitsForFencing(ServiceName service) {
        return postponed.contains(service) && cluster.mustKeepRunning(service);
    }

    private EventStep lookAgain(ServiceName service, IntFunction<EventStep> then) {
        boolean toMove = postponed.remove(service);
        if (isLeftAlone(service)) {
            return orders.stop(service, false, then);
        }
        return toMove && cluster.has(service) ? deferOrPlace(service, then) : startIfNobodyRunsIt(service, then);
    }

    private List<ServiceName> byPriority() {
        return cluster.services().stream().filter(s -> !cluster.isUnit(s)).sorted(Comparator.comparingInt(s ->
                LeadingNumber.of(cluster.property(s, "priority").orElse("0")))).toList();
    }

    private EventStep each(List<ServiceName> services, BiFunction<ServiceName, IntFunction<EventStep>, EventStep> one,
            IntFunction<EventStep> then) {
        return each(services, 0, one, then);
    }

    private EventStep each(List<ServiceName> services, int index, BiFunction<ServiceName, IntFunction<EventStep>,
            EventStep> one, IntFunction<EventStep> then) {
        return index == services.size() ? then.apply(ScriptCodes.SUCCESS) : one.apply(services.get(index),
                _ -> new EventStep.Then(() -> each(services, index + 1, one, then)));
    }

    private EventStep deferOrPlace(ServiceName service, IntFunction<EventStep> then) {
        if (cluster.isUnderWay(service) || cluster.record(service).frozen()) {
            later.accept(service);
            return then.apply(ScriptCodes.SUCCESS);
        }
        // Its policy may be to disable it, or to take it elsewhere: that is not to be forestalled.
        boolean leftToItsPolicy = cluster.record(service).is(RECOVERING) && recoveryQueued.test(service);
        return leftToItsPolicy ? then.apply(ScriptCodes.SUCCESS) : place(service, then);
    }

    private EventStep startIfNobodyRunsIt(ServiceName service, IntFunction<EventStep> then) {
        int owner = cluster.ownerOf(service);
        boolean runs = cluster.isOnline(owner) && !cluster.isMaintained(owner)
                && PlacementRules.written(cluster).againstStaying(service).isEmpty();
        return runs && !cluster.isUnderWay(service) ? then.apply(ScriptCodes.SUCCESS) : deferOrPlace(service, then);
    }

    private EventStep place(ServiceName service, IntFunction<EventStep> then) {
        if (cluster.isUnit(service)) {
            return then.apply(ScriptCodes.SUCCESS);
        }
        return placing.moveOrStart(service, candidates.allowed(service), false, code -> {
            if (code != ServiceResult.FENCING.code() || !cluster.mustKeepRunning(service)) {
                return then.apply(code);
            }
            postponed.add(service);
            later.accept(service);
            return new EventStep.Say(EventStep.Loudness.NOTICE, new RefusalReasons(service, cluster).couldNotRestart(),
                    () -> then.apply(code));
        });
    }

    private EventStep recover(CentralEvent.Service event, IntFunction<EventStep> then) {
        var service = event.record().name();
        var record = cluster.record(service);
        // What happened since has its own event.
        if (!cluster.has(service) || !event.is(record.state())) {
            return then.apply(ScriptCodes.SUCCESS);
        }
        if (event.is(STOPPED) && record.lastOwner() != 0 && !cluster.mayBeGiven(record.lastOwner())) {
            // It was stopped since its owner's manager ends, or is written so since its owner is off.
            return place(service, then);
        }
        return event.is(RECOVERING) ? recover(service, record.lastOwner(), event.exceeded(), then)
                : then.apply(ScriptCodes.SUCCESS);
    }

    private EventStep recover(ServiceName service, int lastOwner, boolean exceeded, IntFunction<EventStep> then) {
        String policy = cluster.policy(service).recovery().toLowerCase(Locale.ROOT);
        boolean giveUp = exceeded && !policy.equals("relocate") && policy.contains("disable");
        if (policy.equals("disable") || giveUp) {
            return orders.stop(service, true, then);
        }
        var nodes = candidates.allowed(service);
        if (!exceeded) {
            return placing.moveOrStart(service, NodeLists.first(lastOwner, nodes), false, then);
        }
        var others = NodeLists.last(lastOwner, nodes);
        return others.equals(List.of(lastOwner)) ? orders.stop(service, false, then)
                : placing.moveOrStart(service, others, false, then);
    }

    /** What depends on the service, and what needs a node for itself that may be free now. */
    private EventStep follow(CentralEvent.Service event, IntFunction<EventStep> then) {
        var name = event.record().name();
        var dependents = cluster.configuration().dependents(name);
        var exclusives = cluster.configuration().exclusives();
        return each(dependents, (s, next) -> depend(s, event, next), _ -> each(exclusives, (s, next) ->
                wantsRoom(s, name) ? place(s, code -> {
                    if (code < 0) {
                        foundNoRoom.add(s);
                    }
                    return next.apply(code);
                }) : next.apply(ScriptCodes.SUCCESS), then));
    }

    private EventStep depend(ServiceName dependent, CentralEvent.Service event, IntFunction<EventStep> then) {
        boolean runs = cluster.ownerOf(event.record().name()) != 0;
        if (event.is(STARTED) && runs && cluster.record(dependent).is(STOPPED)) {
            return place(dependent, then);
        }
        return isLeftAlone(dependent) ? orders.stop(dependent, false, then) : then.apply(ScriptCodes.SUCCESS);
    }

    /** Whether it runs, and what it depends on does not. */
    private boolean isLeftAlone(ServiceName dependent) {
        boolean lacks = cluster.policy(dependent).depend().stream().anyMatch(s -> cluster.ownerOf(s) == 0);
        return lacks && cluster.ownerOf(dependent) != 0 && !cluster.dependsSoftly(dependent);
    }

    /** Those that failed to start are not tried again for every start that fails. */
    private boolean wantsRoom(ServiceName service, ServiceName changed) {
        return cluster.exclusivity(service) > 1 && cluster.record(service).is(STOPPED) && !service.equals(changed)
                && !foundNoRoom.contains(service);
    }

    /** Where a service may run now, the best first. */
    List<Integer> allowed(ServiceName service) {
        return candidates.allowed(service);
    }

    Candidates candidates() {
        return candidates;
    }

    ServiceOperations orders() {
        return orders;
    }

    Placing placing() {
        return placing;
    }
}
