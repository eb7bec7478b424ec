package org.quorate.rgmanager.core.probe;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The resources of one service that this node probes, by one configuration. */
record ProbeScope(CoreContext context, ServiceConfiguration by, ServiceName service, ProbePurpose purpose) {
    /** The resources that only one node may have. Several nodes may run what cluster.conf gives to several services. */
    Stream<TreeNode> unshared() {
        return unshared(by, service).filter(this::isWanted);
    }

    static Stream<TreeNode> unshared(ServiceConfiguration by, ServiceName service) {
        return by.root(service).stream().flatMap(TreeNode::subtree)
                .filter(use -> !by.partsOf(use.path()).stream().allMatch(by::isShared));
    }

    /** Those resources, and the ones that can be promoted. */
    Stream<TreeNode> candidates() {
        return Stream.concat(unshared(), by.root(instance()).stream().flatMap(TreeNode::subtree)
                .filter(use -> use.role() == Role.REPLICA && isWanted(use)));
    }

    /** Whether cluster.conf lets a resource be probed here. An owner tells identities in any case. */
    private boolean isWanted(TreeNode use) {
        return purpose == ProbePurpose.IDENTITY || use.isProbedOn(by.nameOf(context.self()));
    }

    Optional<Disk> disk(TreeNode use) {
        return by.diskAt(use.path());
    }

    boolean mayRunHere() {
        return by.allows(service, context.self());
    }

    /** Whether this node refuses each start of the service before it has called an agent. */
    boolean lacksAnAgent() {
        return by.root(service).flatMap(TreeNode::lacking).isPresent();
    }

    boolean hasAddress() {
        return by.parts(service).stream().anyMatch(part -> part.isOfKind("ip"));
    }

    boolean runsElsewhere() {
        return context.record(service).is(STARTED) && !isHeldHere();
    }

    /** Whether another service is starting here, whose program may run already. */
    boolean isAnotherStarting() {
        return context.services().stream().filter(other -> !other.equals(service)).map(context::record)
                .anyMatch(record -> record.is(STARTING) && record.owner() == context.self());
    }

    /** Whether the owner has been found not to run the service any more. */
    boolean wasVacated() {
        return new SightingRules(context, service).hasVacated(context.record(service).owner());
    }

    ServiceName instance() {
        return ReplicatedServices.instance(service, context.self());
    }

    boolean isHeldHere() {
        return context.record(service).holder() == context.self();
    }

    boolean isStartingHere() {
        return isHeldHere() && context.record(service).is(STARTING);
    }

    Optional<Sighting> standing() {
        return new SightingRules(context, service).probedOn(context.self());
    }

    /** Whether a candidate is probed now. Locks and status checks already cover what the cluster runs here. */
    boolean includes(TreeNode use) {
        if (purpose == ProbePurpose.IDENTITY) {
            return isHeldHere() && context.record(service).is(STARTED)
                    && disk(use).map(disk -> context.attributes().disks().identity(disk.part()).isEmpty())
                            .orElseGet(() -> PartNames.identified(use).isPresent());
        }
        if (use.role() == Role.REPLICA) {
            return includesRole();
        }
        return includesOwn(service) || by.partsOf(use.path()).stream()
                .flatMap(part -> Stream.concat(Stream.of(part), context.attributes().disks().aliases(part).stream()))
                .noneMatch(part -> context.parts().isInUse(part, by) && !isLockedForStart(part));
    }

    /**
     * Whether this node has a part's lock for a start that has not begun. It may be the only node that can tell the
     * part's identity, or show that its check can fail.
     */
    private boolean isLockedForStart(Part part) {
        return context.record(service).is(STOPPED) && context.parts().isOnlyUsedBy(part, service);
    }

    /** An update stops a new instance before it starts it, so its role does not matter. */
    boolean includesRole() {
        return purpose != ProbePurpose.UPDATE
                && (context.record(instance()).holder() != context.self() || includesOwn(instance()));
    }

    /** Whether the probe looks at a unit that the records give to this node. */
    boolean includesOwn(ServiceName unit) {
        var record = context.record(unit);
        return record.is(STARTED) && record.owner() == context.self() && (record.frozen()
                ? purpose == ProbePurpose.RESUME
                        || purpose == ProbePurpose.RESUME_PREVIEW && !by.replicated().isUnit(unit)
                : standing().filter(seen -> seen.is(Sighting.Kind.VACATED, Sighting.Kind.PROMOTED,
                        Sighting.Kind.MISPLACED)).isPresent());
    }
}
