package org.quorate.rgmanager.core.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.DependList;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The service-level settings of cluster.conf.
 *
 * @param domain     name of its failover domain, if any
 * @param autostart  whether it is started by itself
 * @param exclusive  whether it runs on a member alone
 * @param recovery   {@code restart}, {@code relocate}, {@code disable} or {@code restart-disable}
 * @param depend     the services without which it does not run
 * @param dependsSoftly whether it is only kept from starting, but not stopped, without them
 * @param migratable whether it can be moved while it runs
 */
public record ServicePolicy(Optional<String> domain, boolean autostart, boolean exclusive, String recovery,
        List<ServiceName> depend, boolean dependsSoftly, boolean migratable) {
    /** A service of which nothing is said. */
    public static final ServicePolicy PLAIN =
            new ServicePolicy(Optional.empty(), true, false, "restart", List.of(), false, false);

    /** What the root of its tree says. Inherited values do not count. */
    public static ServicePolicy of(TreeNode root) {
        var service = root.resource();
        boolean migrates = root.children().isEmpty() && service.action("migrate", 0).isPresent();
        return new ServicePolicy(
                service.property("domain"),
                service.property("autostart").map(ServiceSettings::autostarts).orElse(true),
                service.property("exclusive").map(LeadingNumber::isPositiveOrYes).orElse(false),
                service.property("recovery").orElse("restart"),
                DependList.of(service.property("depend").orElse("")).stream().map(ServiceName::parse).toList(),
                service.property("depend_mode").filter("soft"::equalsIgnoreCase).isPresent(),
                migrates);
    }

    /**
     * The same with the dependencies that {@code with} and instances make. An instance depends on the other service's
     * instance on its node. What needs just any instance is left to {@link PlacementRules}.
     */
    ServicePolicy expanded(ServiceName name, Optional<ServiceSettings> settings, ReplicatedServices replicated) {
        var unit = replicated.unit(name);
        var after = Stream.concat(depend.stream(),
                settings.stream().flatMap(one -> one.with().stream()).map(ServiceName::parse)).distinct();
        if (unit.filter(ReplicatedServices.Unit::isInstance).isPresent()) {
            return new ServicePolicy(domain, true, false, recovery, after.map(other -> replicated.has(other)
                    ? ReplicatedServices.instance(other, unit.get().node()) : other).toList(), dependsSoftly, false);
        }
        return new ServicePolicy(domain, autostart, exclusive && unit.isEmpty(), recovery,
                after.filter(other -> unit.isPresent() ? !replicated.has(other) : !replicated.isOwnerless(other))
                        .toList(), dependsSoftly, migratable);
    }

    /** Whether it is left to the administrator after any failure. */
    public boolean waitsAfterFailure() {
        return recovery.equalsIgnoreCase("disable");
    }
}
