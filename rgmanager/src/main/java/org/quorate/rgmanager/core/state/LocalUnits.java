package org.quorate.rgmanager.core.state;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** What the primary and the instance of a service know of each other on this node. */
public final class LocalUnits {
    private final CoreContext context;
    /** The plan of each unit's current job; it goes when the job ends. */
    private final SortedMap<ServiceName, Plan> plans = new TreeMap<>();
    /** Finds the tree that a service is operated by, while its lock is held here. */
    private Function<ServiceName, Optional<TreeNode>> lockedTrees = _ -> Optional.empty();

    LocalUnits(CoreContext context) {
        this.context = context;
    }

    public void lockedTrees(Function<ServiceName, Optional<TreeNode>> finder) {
        lockedTrees = finder;
    }

    /** The promotions of a service, if this node holds the lock of its primary. */
    public Stream<TreeNode> promotions(ServiceName service) {
        return lockedTrees.apply(service).stream().flatMap(TreeNode::subtree)
                .filter(use -> use.role() == Role.PROMOTION);
    }

    /** The resources that can be promoted, as this node's instance of a service runs them. */
    public Stream<TreeNode> replicas(ServiceName service) {
        return lockedTrees.apply(ReplicatedServices.instance(service, context.self())).stream()
                .flatMap(TreeNode::subtree).filter(use -> use.role() == Role.REPLICA);
    }

    /** Whether the primary has to be stopped here before the instance is. Nobody stops a frozen one. */
    public boolean isPrimaryInTheWay(ServiceName service) {
        return lockedTrees.apply(service).filter(root -> root.footprint().mayRun()).isPresent()
                && !context.record(service).frozen();
    }

    public void begin(ServiceName unit, Plan plan) {
        plans.put(unit, plan);
    }

    public void end(ServiceName unit) {
        plans.remove(unit);
    }

    /** The plan that a unit is operated for now. */
    public Optional<Plan> plan(ServiceName unit) {
        return Optional.ofNullable(plans.get(unit));
    }
}
