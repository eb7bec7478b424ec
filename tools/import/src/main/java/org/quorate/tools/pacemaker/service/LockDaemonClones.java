package org.quorate.tools.pacemaker.service;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.resource.KernelLocks;

/**
 * Decides whether the resources for dlm_controld and lvmlockd can vanish. Both daemons now run on every node before any
 * service, which fulfils the usual constraints on them. But a ban of such a clone, for example, also holds for all
 * that follows it, and would be lost.
 *
 * @param optIn whether a resource runs only where a location constraint allows it
 */
record LockDaemonClones(List<Constraint> constraints, int nodes, boolean optIn) {
    /** Whether a resource consists of nothing but those daemons. */
    static boolean hasOnlyDaemons(Resource resource) {
        return resource.children().isEmpty() ? KernelLocks.isDaemon(resource)
                : resource.children().stream().allMatch(LockDaemonClones::hasOnlyDaemons);
    }

    /** Whether the other resources run in the same places and order without the daemons among these resources. */
    boolean canVanish(List<Resource> resources) {
        // They follow each other, so a rule for one passes through all.
        var daemons = resources.stream().filter(KernelLocks::isDaemon).toList();
        if (daemons.isEmpty()) {
            return true;
        }
        var named = constraints.stream().flatMap(LockDaemonClones::named).collect(Collectors.toSet());
        var restricted = constraints.stream().flatMap(LockDaemonClones::restricted).map(Resource::top)
                .collect(Collectors.toSet());
        return daemons.stream().allMatch(daemon -> canVanish(daemon, named, restricted));
    }

    private boolean canVanish(Resource daemon, Set<Resource> named, Set<Resource> restricted) {
        var clone = daemon.enclosing(Resource.Kind.CLONE);
        if (clone.isEmpty() || daemon.isPromotable() || daemon.isStopped()) {
            return false;
        }
        if (!hasOnlyDaemons(daemon.top())) {
            // The other members of its group keep what is said of the group or the clone.
            return daemon.lineage().filter(LockDaemonClones::hasOnlyDaemons).noneMatch(named::contains);
        }
        return !optIn && !restricted.contains(daemon.top())
                && clone.get().settings().inherited().number("clone-max").orElse(nodes) >= nodes;
    }

    private static Stream<Resource> named(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Order order -> Stream.of(order.first(), order.then());
            case Constraint.Colocation colocation -> Stream.of(colocation.follower(), colocation.leader());
            case Constraint.Location location -> Stream.of(location.resource());
            case Constraint.Unsupported unsupported -> unsupported.resources().stream();
        };
    }

    /** The resources of which a constraint asks more than to run first, or to follow another of those daemons. */
    private static Stream<Resource> restricted(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Order order when order.firstAction().equals("start") && order.thenAction().equals("start")
                    -> following(order.then(), order.first());
            case Constraint.Order order when order.firstAction().equals("stop") && order.thenAction().equals("stop")
                    -> following(order.first(), order.then());
            case Constraint.Colocation colocation when colocation.score() > 0
                    -> following(colocation.follower(), colocation.leader());
            case Constraint.Order _, Constraint.Colocation _, Constraint.Location _, Constraint.Unsupported _
                    -> named(constraint);
        };
    }

    private static Stream<Resource> following(Resource follower, Resource leader) {
        return Stream.of(follower).filter(_ -> !hasOnlyDaemons(leader.top()));
    }
}
