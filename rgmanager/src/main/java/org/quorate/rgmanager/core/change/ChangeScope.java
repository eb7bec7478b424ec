package org.quorate.rgmanager.core.change;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The services that a change of configuration concerns. All others are checked, restarted and taken over meanwhile.
 *
 * @param changed services that are new, gone, or made of something else
 * @param held    those, and the services that share a resource or an object with one of them: they wait for the change
 */
public record ChangeScope(SortedSet<ServiceName> changed, SortedSet<ServiceName> held) {
    /** Compares two configurations, and marks neither. */
    public static ChangeScope of(ServiceConfiguration old, ServiceConfiguration now) {
        var all = new TreeSet<>(old.services());
        all.addAll(now.services());
        var changed = all.stream().filter(service -> !isSame(old, now, service))
                .collect(Collectors.toCollection(TreeSet::new));
        var touched = new TreeSet<String>();
        changed.forEach(service -> touched.addAll(uses(old, now, service)));
        var held = all.stream().filter(service -> !Collections.disjoint(touched, uses(old, now, service)))
                .collect(Collectors.toCollection(TreeSet::new));
        return new ChangeScope(changed, held);
    }

    /** Whether both configurations have a service, and make it of the same resources. */
    public static boolean isSame(ServiceConfiguration old, ServiceConfiguration now, ServiceName service) {
        return old.has(service) && now.has(service) && InstanceChange.of(old, now, service) != InstanceChange.REPLACE
                && isSame(old.root(service).orElseThrow(), now.root(service).orElseThrow());
    }

    private static boolean isSame(TreeNode old, TreeNode now) {
        return Comparison.of(old.resource(), now.resource()) == Comparison.EQUAL && haveSameChildren(old, now);
    }

    private static boolean haveSameChildren(TreeNode old, TreeNode now) {
        return old.children().size() == now.children().size()
                && IntStream.range(0, old.children().size())
                        .allMatch(i -> isSame(old.children().get(i), now.children().get(i)));
    }

    /** The names of a service's resources, itself included, and of its objects, in either configuration. */
    private static Set<String> uses(ServiceConfiguration old, ServiceConfiguration now, ServiceName service) {
        // A primary and its instances wait together.
        return Stream.of(old, now).flatMap(configuration -> Stream.of(
                configuration.root(service).stream().flatMap(TreeNode::subtree).map(use -> use.resource().fullName()),
                configuration.parts(service).stream().map(part -> "object " + part),
                Stream.of(configuration.replicated().serviceOf(service).text())).flatMap(names -> names))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
