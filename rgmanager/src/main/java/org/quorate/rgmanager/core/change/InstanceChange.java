package org.quorate.rgmanager.core.change;

import java.util.List;
import java.util.stream.IntStream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * What a change of configuration means to a service with instances. Its agents expect to be stopped and started by
 * plans, so single resources of an instance are never restarted.
 */
public enum InstanceChange {
    /** The instances stay as they are, or there are none. */
    NONE,
    /** Their resources are told of new values. */
    RELOAD,
    /** Each instance runs by its old definition until a plan restarts it. */
    ROLL,
    /** Old and new instances could not form one service, so all of it stops and starts anew. */
    REPLACE;

    /** The change to the service of a primary or an instance. */
    public static InstanceChange of(ServiceConfiguration old, ServiceConfiguration now, ServiceName unit) {
        if (!old.replicated().isUnit(unit) && !now.replicated().isUnit(unit)) {
            return NONE;
        }
        var service = old.replicated().serviceOf(unit);
        if (!old.replicated().unit(unit).equals(now.replicated().unit(unit))
                || old.replicated().hasPrimary(service) != now.replicated().hasPrimary(service)
                || !promoted(old, service).equals(promoted(now, service))
                || Comparison.of(old.root(service).orElseThrow().resource(), now.root(service).orElseThrow().resource())
                        == Comparison.DIFFERENT) {
            return REPLACE;
        }
        var before = anyInstance(old, service);
        var change = ofChildren(old.root(before).orElseThrow(), now.root(anyInstance(now, service)).orElseThrow());
        // A new primary would wait for a lock that an old instance holds.
        return change == ROLL && old.parts(before).stream().anyMatch(part -> now.parts(service).contains(part)
                && !old.parts(service).contains(part)) ? REPLACE : change;
    }

    private static List<String> promoted(ServiceConfiguration configuration, ServiceName service) {
        return configuration.root(service).orElseThrow().subtree().filter(use -> use.role() == Role.PROMOTION)
                .map(use -> use.resource().fullName()).toList();
    }

    private static InstanceChange ofChildren(TreeNode old, TreeNode now) {
        return old.children().size() != now.children().size() ? ROLL : IntStream.range(0, old.children().size())
                .mapToObj(i -> of(old.children().get(i), now.children().get(i))).reduce(NONE, InstanceChange::graver);
    }

    private static InstanceChange of(TreeNode old, TreeNode now) {
        return switch (Comparison.of(old.resource(), now.resource())) {
            case EQUAL -> ofChildren(old, now);
            case RECONFIGURED -> ofChildren(old, now).graver(RELOAD);
            case DIFFERENT, OTHER_TYPE -> ROLL;
        };
    }

    private InstanceChange graver(InstanceChange other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** All instances are alike. */
    static ServiceName anyInstance(ServiceConfiguration configuration, ServiceName service) {
        return ReplicatedServices.instance(service, configuration.nodes().firstKey());
    }
}
