package org.quorate.rgmanager.core.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The services of one cluster.conf that have instances. Each is expanded into units, which are ordinary services to
 * locks, records and workers: one under its own name, which is the primary, and one for each node. Without a primary,
 * the first never runs, and its record only says whether the service is disabled or frozen.
 */
public final class ReplicatedServices {
    /** The unit of each name; fixed after construction. */
    private final Map<ServiceName, Unit> units = new LinkedHashMap<>();
    /** The resources that are promoted, for each service with a primary; fixed after construction. */
    private final Map<ServiceName, List<String>> promoted = new LinkedHashMap<>();
    /** The number of instances of each service that does not have one on every node; fixed after construction. */
    private final Map<ServiceName, Integer> limits = new LinkedHashMap<>();
    /** The services in document order; fixed after construction. */
    private final List<ServiceName> all = new ArrayList<>();

    /**
     * A part of a service with instances.
     *
     * @param node the node id of an instance; 0 for the primary
     */
    public record Unit(ServiceName service, int node) {
        public boolean isInstance() {
            return node != 0;
        }
    }

    ReplicatedServices(Map<String, ServiceSettings> settings, Collection<Integer> nodes,
            Map<ServiceName, TreeNode> roots) {
        settings.values().stream().filter(ServiceSettings::hasInstances).forEach(one -> {
            var service = new ServiceName(one.name());
            if (!roots.containsKey(service)) {
                return;
            }
            all.add(service);
            one.instanceLimit().ifPresent(limit -> limits.put(service, limit));
            units.put(service, new Unit(service, 0));
            nodes.forEach(node -> units.put(instance(service, node), new Unit(service, node)));
            if (one.hasPrimary()) {
                promoted.put(service, roots.get(service).subtree().filter(use -> use.role() == Role.PROMOTION)
                        .map(use -> use.resource().name()).toList());
            }
        });
    }

    /** The name of a service's instance on a node. */
    public static ServiceName instance(ServiceName service, int node) {
        return new ServiceName(ServiceSettings.instanceName(service.text(), node));
    }

    /** The reverse of {@link #instance}, for a unit that no configuration describes any more. */
    public static ServiceName withoutNode(ServiceName unit, int node) {
        return new ServiceName(unit.text().replaceFirst("@" + node + "$", ""));
    }

    public List<ServiceName> all() {
        return Collections.unmodifiableList(all);
    }

    /** Whether this is the name of a service with instances. */
    public boolean has(ServiceName service) {
        return isUnit(service) && !isInstance(service);
    }

    public Optional<Unit> unit(ServiceName name) {
        return Optional.ofNullable(units.get(name));
    }

    /** Whether it is a primary or an instance, which only a plan starts. */
    public boolean isUnit(ServiceName name) {
        return units.containsKey(name);
    }

    public boolean isInstance(ServiceName name) {
        return isUnit(name) && units.get(name).isInstance();
    }

    /** The service that a unit belongs to; any other name stands for itself. */
    public ServiceName serviceOf(ServiceName name) {
        return isUnit(name) ? units.get(name).service() : name;
    }

    /** How many instances a service is to have; empty if every node that it may use has one. */
    public Optional<Integer> limit(ServiceName service) {
        return Optional.ofNullable(limits.get(service));
    }

    public boolean hasPrimary(ServiceName service) {
        return promoted.containsKey(service);
    }

    /** Whether it has instances and no primary, so that no node is its owner. */
    public boolean isOwnerless(ServiceName service) {
        return has(service) && !hasPrimary(service);
    }

    /** The names of the resources that are promoted on its primary. */
    public List<String> promoted(ServiceName service) {
        return promoted.getOrDefault(service, List.of());
    }
}
