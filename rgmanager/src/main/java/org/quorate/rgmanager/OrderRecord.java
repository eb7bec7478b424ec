package org.quorate.rgmanager;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.Ordered.Verb;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;

/**
 * Turns the requests of one client into events. Questions, and the steps that only prepare a change, give none.
 *
 * @param nameOf the name of the node with an id
 */
record OrderRecord(String user, String program, IntFunction<String> nameOf) {
    /** The event for a request. */
    Optional<Ordered> of(RgRequest request) {
        return switch (request) {
            case RgRequest.Act act when act.service() != null && act.request() != null ->
                    verb(act.request()).flatMap(verb -> of(verb, act.service(), node(act.target())));
            case RgRequest.SetLock(boolean locked) -> of(locked ? Verb.LOCK : Verb.UNLOCK, List.of());
            case ServiceOrder.Lasting(var act) -> of(act);
            case ServiceOrder.Ban ban -> of(Verb.BAN, ban.service(), node(ban.node()));
            case ServiceOrder.LiftBan(var service, int node) -> of(Verb.LIFT_BAN, service, node(node));
            case ServiceOrder.ResetFailures(var service) -> of(Verb.RESET_FAILURES, service, "");
            // Release 0.6.0 could not read a new verb. The service's history names the disk.
            case ServiceOrder.AcceptDisk(var service, _) -> of(Verb.RESET_FAILURES, service, "");
            case ServiceOrder.Overrule(var service, int node) -> of(Verb.OVERRULE, service, node(node));
            case ServiceOrder.RestartResource(var service, var resource) -> of(Verb.RESTART, service, resource);
            case ServiceOrder.SetManaged(var service, var resource, boolean managed) ->
                    of(managed ? Verb.MANAGE : Verb.UNMANAGE, service, resource);
            case ServiceOrder.ApplyUpdate(var service) -> of(Verb.APPLY_UPDATE, service, "");
            case ServiceOrder.ApplyUpdates(int node) -> of(Verb.APPLY_UPDATE, List.of(node));
            case ServiceOrder.HandsOff(int node) -> of(Verb.HANDS_OFF, List.of(node));
            case ServiceOrder.HandsOn(int node, _) -> of(Verb.HANDS_ON, List.of(node));
            case ServiceOrder.ShutDown(var nodes) -> of(Verb.SHUT_DOWN, nodes);
            default -> Optional.empty();
        };
    }

    private static Optional<Verb> verb(ServiceRequest request) {
        return Optional.ofNullable(switch (request) {
            case ENABLE, FORCE, START -> Verb.ENABLE;
            case DISABLE -> Verb.DISABLE;
            case STOP, STOP_USER -> Verb.STOP;
            case RESTART -> Verb.RESTART;
            case RELOCATE -> Verb.RELOCATE;
            case MIGRATE -> Verb.MIGRATE;
            case FREEZE -> Verb.FREEZE;
            case UNFREEZE -> Verb.THAW;
            case CONVALESCE -> Verb.CONVALESCE;
            case STATUS, STOP_RECOVER, START_RECOVER, EXITING, INIT, STATUS_INQUIRY, CONDITIONAL_STOP,
                    CONDITIONAL_START, START_REMOTE, STOP_EXITING, LOCK, UNLOCK, LOCK_QUERY, STATUS_ELSEWHERE, EXPECT,
                    ARRIVED -> null;
        });
    }

    private Optional<Ordered> of(Verb verb, ServiceName service, String target) {
        return Optional.of(new Ordered(verb, service.text(), target, user, program));
    }

    private Optional<Ordered> of(Verb verb, List<Integer> nodes) {
        return Optional.of(new Ordered(verb, nodes.stream().map(this::node).collect(Collectors.joining(", ")), "",
                user, program));
    }

    private String node(int id) {
        return id <= 0 ? "" : nameOf.apply(id);
    }
}
