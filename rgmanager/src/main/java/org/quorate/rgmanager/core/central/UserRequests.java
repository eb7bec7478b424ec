package org.quorate.rgmanager.core.central;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.UNINITIALIZED;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.central.CentralEvent.User;
import org.quorate.rgmanager.core.central.EventStep.Loudness;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.request.MoveRefusal;

/** The event master's handling of clusvcadm(8) requests. */
final class UserRequests {
    private final MasterView cluster;
    private final ServiceOperations orders;
    private final Placing placing;

    UserRequests(MasterView cluster, ServiceOperations orders, Placing placing) {
        this.cluster = cluster;
        this.orders = orders;
        this.placing = placing;
    }

    EventStep carryOut(User user, IntFunction<EventStep> then) {
        var service = user.service();
        if (!cluster.has(service)) {
            return then.apply(ServiceResult.NO_SERVICE.code());
        }
        return switch (user.request()) {
            case ENABLE, START -> enable(user, then);
            case RELOCATE -> relocate(user, then);
            case RESTART -> restart(service, then);
            case DISABLE -> orders.stop(service, true, then);
            case STOP, STOP_USER -> orders.stop(service, false, then);
            case MIGRATE, FREEZE, UNFREEZE, CONVALESCE ->
                    orders.byOwner(user.request(), service, user.target(), then);
            case STATUS, STOP_RECOVER, START_RECOVER, EXITING, INIT, STATUS_INQUIRY, CONDITIONAL_STOP,
                    CONDITIONAL_START, START_REMOTE, STOP_EXITING, LOCK, UNLOCK, LOCK_QUERY, STATUS_ELSEWHERE,
                    EXPECT, ARRIVED, FORCE ->
                    then.apply(ScriptCodes.ERR_INVALID);
        };
    }

    private EventStep enable(User user, IntFunction<EventStep> then) {
        if (cluster.record(user.service()).frozen()) {
            return then.apply(ServiceResult.FROZEN.code());
        }
        int owner = cluster.ownerOf(user.service());
        boolean anywhere = user.target() == 0 || user.domain();
        if (anywhere && cluster.isOnline(owner)) {
            return then.apply(ScriptCodes.ERR_RUNNING);
        }
        if (cluster.isOnline(owner) && owner != user.target() && cluster.locked()) {
            // It would stop where it runs, and start nowhere.
            return then.apply(ServiceResult.TRY_AGAIN.code());
        }
        return refusal(user).filter(_ -> cluster.isOnline(owner) && owner != user.target()).map(then::apply)
                .orElseGet(() -> preferred(user, nodes -> placing.moveOrStart(user.service(), nodes, true, then)));
    }

    /** The code with which a move is refused. An exclusive service may displace one that insists less. */
    private Optional<Integer> refusal(User user) {
        var service = user.service();
        var nodes = user.target() == 0 ? cluster.online() : List.of(user.target());
        boolean displaces = cluster.policy(service).exclusive() && new StartRule(cluster, service).dependencyMet()
                && cluster.targets().rooms(service).toFree(service, nodes).isPresent();
        return new MoveRefusal(service, cluster).of(user.target()).filter(_ -> !displaces)
                .map(answer -> answer.result().code());
    }

    private EventStep relocate(User user, IntFunction<EventStep> then) {
        var service = user.service();
        var record = cluster.record(service);
        if (record.is(DISABLED, UNINITIALIZED)) {
            return then.apply(ScriptCodes.ERR_INVALID);
        }
        int owner = cluster.ownerOf(service);
        if (owner == 0) {
            return preferred(user, nodes -> placing.moveOrStart(service, nodes, true, then));
        }
        var refused = refusal(user);
        if (refused.isPresent()) {
            return then.apply(refused.get());
        }
        return preferred(user, allowed -> {
            var nodes = NodeLists.last(owner, allowed);
            return orders.handOver(service, nodes, code -> code == ScriptCodes.SUCCESS
                    ? placing.moveOrStart(service, nodes, true, moved -> then.apply(
                            moved == owner && owner != user.target() ? ServiceResult.ORIGINAL_OWNER.code() : moved))
                    : then.apply(code == ScriptCodes.FAIL ? ScriptCodes.ERR_ABORT : code));
        });
    }

    private EventStep restart(ServiceName service, IntFunction<EventStep> then) {
        int owner = cluster.ownerOf(service);
        return orders.interrupt(service, code -> code == ScriptCodes.SUCCESS
                ? placing.moveOrStart(service, NodeLists.first(owner, cluster.allowed(service)), true, then)
                : then.apply(code == ScriptCodes.FAIL ? ScriptCodes.ERR_ABORT : code));
    }

    /** The members that may run it and are not passed over, the one asked for at the front. */
    private EventStep preferred(User user, Function<List<Integer>, EventStep> then) {
        var move = new MoveRefusal(user.service(), cluster);
        var nodes = cluster.allowed(user.service()).stream().filter(node -> move.lack(node).isEmpty()).toList();
        if (user.target() == 0 || user.domain() || nodes.contains(user.target())) {
            return then.apply(user.domain() ? nodes : NodeLists.first(user.target(), nodes));
        }
        return new EventStep.Say(Loudness.WARNING, user.request().words() + " of " + user.service() + ": "
                + cluster.nameOf(user.target()) + move.lack(user.target()).map(why -> ": " + why).orElse(
                        cluster.mayBeGiven(user.target()) ? " is not in its failover domain" : " is offline")
                + "; another member takes it", () -> then.apply(nodes));
    }
}
