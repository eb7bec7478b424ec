package org.quorate.simulation.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;

/** The services of a cluster.conf and what they are made of. */
final class Layout {
    private static final Map<String, String> NAMES = Map.of("ip", "address");

    private final Element cluster;
    private final Map<String, Element> services = new LinkedHashMap<>();

    Layout(Element cluster) {
        this.cluster = cluster;
        cluster.children("rm").flatMap(rm -> rm.children().stream())
                .filter(one -> one.name().equals("service") || one.name().equals("vm"))
                .forEach(one -> services.put(fullName(one), one));
    }

    Optional<Element> service(String name) {
        return Optional.ofNullable(services.get(name));
    }

    boolean has(String name) {
        return services.containsKey(name);
    }

    String attribute(String service, String attribute, String otherwise) {
        return service(service).map(one -> one.attribute(attribute, otherwise)).orElse(otherwise);
    }

    /** What a service depends on; the simulator's names have no blanks. */
    List<String> dependencies(String service) {
        return Stream.concat(list(service, "depend").stream(), list(service, "with").stream()).toList();
    }

    List<String> list(String service, String attribute) {
        return Stream.of(attribute(service, attribute, "").split(" ")).filter(name -> !name.isEmpty()).toList();
    }

    /** Whether {@code apart} or {@code exclusive} forbids two services to share a node. */
    boolean keepsApart(String one, String other) {
        return avoids(one, other) || avoids(other, one);
    }

    private boolean avoids(String service, String other) {
        return isExclusive(service)
                || list(service, "apart").contains(other) && !attribute(service, "apart_mode", "").equals("soft");
    }

    boolean hasFollowers(String service) {
        return services.keySet().stream().anyMatch(other -> list(other, "with").contains(service));
    }

    /** Its own, or the highest of the services that depend on it. */
    int importance(String service) {
        return services.keySet().stream().filter(other -> dependencies(other).contains(service))
                .mapToInt(this::importance).reduce(Integer.parseInt(attribute(service, "importance", "0")), Math::max);
    }

    /** The simulator's services need only processors. */
    int needs(String service) {
        return processors(attribute(service, "needs", "cpu=0"));
    }

    int capacity(String node) {
        return processors(node(node).attribute("capacity", "cpu=0"));
    }

    private static int processors(String amount) {
        return Integer.parseInt(amount.substring("cpu=".length()));
    }

    boolean isMaintained(String node) {
        return node(node).attribute("maintenance", "0").equals("1");
    }

    private Element node(String name) {
        return cluster.children("clusternodes").flatMap(all -> all.children("clusternode"))
                .filter(one -> one.attribute("name", "").equals(name)).findFirst().orElseThrow();
    }

    boolean isExclusive(String service) {
        return attribute(service, "exclusive", "0").equals("1");
    }

    /** Whether a part of a service may fail without the service. */
    boolean hasIndependentParts(String service) {
        return service(service).filter(Layout::isIndependentSomewhere).isPresent();
    }

    private static boolean isIndependentSomewhere(Element part) {
        return part.attribute("__independent_subtree").isPresent()
                || part.children().stream().anyMatch(Layout::isIndependentSomewhere);
    }

    /** Whether one member decides about all services. */
    boolean isCentral() {
        return cluster.children("rm").anyMatch(rm -> rm.attribute("central_processing", "0").equals("1"));
    }

    boolean hasExclusive() {
        return services.keySet().stream().anyMatch(this::isExclusive);
    }

    DomainRule domain(String service) {
        return DomainRule.of(cluster, services.get(service));
    }

    /** The resources of a service: what runs if it runs. */
    List<String> resources(String service) {
        var found = new ArrayList<String>();
        service(service).ifPresent(root -> {
            if (root.name().equals("vm")) {
                found.add(fullName(root));
            }
            root.children().forEach(child -> collect(child, found));
        });
        return found;
    }

    private static void collect(Element resource, List<String> found) {
        found.add(fullName(resource));
        resource.children().forEach(child -> collect(child, found));
    }

    private static String fullName(Element resource) {
        var primary = NAMES.getOrDefault(resource.name(), "name");
        return resource.name() + ":" + resource.attribute("ref").orElseGet(() -> resource.attribute(primary, ""));
    }
}
