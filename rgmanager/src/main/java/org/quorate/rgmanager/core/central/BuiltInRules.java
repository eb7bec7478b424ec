package org.quorate.rgmanager.core.central;

import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.policy.RecoveryChoice;

/** The default handling of an event, unless a script stops processing: the default trigger. */
public final class BuiltInRules {
    private final MasterView cluster;
    private final Targets targets;
    private final ServiceOperations orders;
    private final Placing placing;
    private final UserRequests requests;
    private final Predicate<ServiceName> recoveryQueued;

    /**
     * Rules over these surroundings.
     *
     * @param recoveryQueued whether it will be decided yet how a service is to recover
     */
    public BuiltInRules(MasterView cluster, Predicate<ServiceName> recoveryQueued) {
        this.cluster = cluster;
        this.recoveryQueued = recoveryQueued;
        targets = cluster.targets();
        orders = new ServiceOperations(cluster);
        placing = new Placing(cluster, orders);
        requests = new UserRequests(cluster, orders, placing);
    }

    /** Decides. */
    public EventStep decide(CentralEvent event) {
        IntFunction<EventStep> over = EventStep.Over::new;
        return switch (event) {
            case CentralEvent.Node _, CentralEvent.Maintenance _ -> {
                welcomeAll();
                yield each(concerned(event), 0, over);
            }
            case CentralEvent.Configuration _, CentralEvent.Review _ -> each(concerned(event), 0, over);
            case CentralEvent.Due(var service) -> reconcile(service, () -> over.apply(ScriptCodes.SUCCESS));
            case CentralEvent.Service service ->
                recover(service, _ -> each(concerned(event), service.is(RECOVERING) ? 1 : 0, over));
            case CentralEvent.User user -> requests.carryOut(user, over);
        };
    }

    /**
     * RHCS takes each service to its first node at every node event. All members note that, so that each can predict
     * a move that has to wait.
     */
    public void welcomeAll() {
        targets.welcome(cluster.online());
    }

    /** The services that these rules look at for an event, in their order. */
    public List<ServiceName> concerned(CentralEvent event) {
        return switch (event) {
            case CentralEvent.Node _, CentralEvent.Maintenance _, CentralEvent.Configuration _, CentralEvent.Review _ ->
                cluster.services().stream().filter(targets::isPlaced).sorted(cluster.configuration().startOrder())
                        .toList();
            case CentralEvent.Service(var record, _) -> Stream.concat(Stream.of(record.name()),
                    cluster.configuration().dependents(record.name()).stream()).toList();
            case CentralEvent.Due(var service) -> List.of(service);
            case CentralEvent.User user -> List.of(user.service());
        };
    }

    private EventStep each(List<ServiceName> services, int index, IntFunction<EventStep> then) {
        if (index == services.size()) {
            return then.apply(ScriptCodes.SUCCESS);
        }
        var service = services.get(index);
        Supplier<EventStep> rest = () -> new EventStep.Then(() -> each(services, index + 1, then));
        // The reconciler has it probed, and then brings it up as due.
        return cluster.isProbeDue(service) && targets.of(service).starts() ? rest.get() : reconcile(service, rest);
    }

    /** Whether the recovery policy of a service has yet to be applied, which nothing may forestall. */
    public boolean awaitsPolicy(ServiceName service) {
        return cluster.record(service).is(RECOVERING) && recoveryQueued.test(service);
    }

    /** Carries out the target of a service. */
    private EventStep reconcile(ServiceName service, Supplier<EventStep> then) {
        var before = cluster.record(service);
        var track = targets.tracks().of(service);
        long version = track.version();
        var target = awaitsPolicy(service) ? Target.STAY : targets.of(service);
        IntFunction<EventStep> ended = code -> {
            if (version == track.version() && before.equals(cluster.record(service))) {
                track.attempted(target, ScriptCodes.result(code), "", cluster.now());
            }
            return then.get();
        };
        return switch (target) {
            case Target.Start(int node, _) -> place(service, node, ended);
            case Target.Move(int node, boolean live, _) when !live && cluster.policy(service).migratable() ->
                placing.stopAndStart(service, NodeLists.first(node, cluster.allowed(service)), ended);
            case Target.Move(int node, _, _) -> place(service, node, ended);
            case Target.Stop(var cause, _) -> orders.stop(service, cause == Target.Stop.Cause.DISABLED, ended);
            case Target.MakeRoom(_, var others, _) -> orders.interrupt(others.getLast(),
                    code -> cluster.record(others.getLast()).is(STOPPED) ? reconcile(service, then)
                            : ended.apply(code));
            // The reconciler writes that too, but the order of the starts must not depend on when.
            case Target.Mark _ when before.owner() != 0 && targets.isPlaced(service) -> orders.stop(service, false,
                    _ -> cluster.record(service).owner() == 0 ? reconcile(service, then) : then.get());
            case Target.Mark _, Target.Stay _, Target.Wait _ -> then.get();
        };
    }

    private EventStep place(ServiceName service, int node, IntFunction<EventStep> then) {
        return placing.moveOrStart(service, NodeLists.first(node, cluster.allowed(service)), false, then);
    }

    private EventStep recover(CentralEvent.Service event, IntFunction<EventStep> then) {
        var service = event.record().name();
        var record = cluster.record(service);
        // What happened since has its own event.
        if (!cluster.has(service) || !event.is(record.state())) {
            return then.apply(ScriptCodes.SUCCESS);
        }
        return event.is(RECOVERING) ? recover(service, record.lastOwner(), event.exceeded(), then)
                : then.apply(ScriptCodes.SUCCESS);
    }

    private EventStep recover(ServiceName service, int lastOwner, boolean exceeded, IntFunction<EventStep> then) {
        var nodes = cluster.allowed(service);
        return switch (RecoveryChoice.action(cluster.policy(service), exceeded)) {
            case RESTART -> place(service, lastOwner, then);
            case RELOCATE -> nodes.equals(List.of(lastOwner)) ? orders.halt(service, then)
                    : placing.moveOrStart(service, NodeLists.last(lastOwner, nodes), false, then);
            case DISABLE -> orders.stop(service, true, then);
        };
    }

    ServiceOperations orders() {
        return orders;
    }

    Placing placing() {
        return placing;
    }
}
