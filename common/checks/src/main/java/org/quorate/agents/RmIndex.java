package org.quorate.agents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;

/** The failover domains and shared resources of an {@code rm} section, by name. Of two with one name, the first. */
public final class RmIndex {
    private final Map<String, Element> domains = new HashMap<>();
    /** By type and name. */
    private final Map<List<String>, Element> shared = new HashMap<>();

    public RmIndex(Element rm) {
        rm.children("failoverdomains").flatMap(all -> all.children("failoverdomain"))
                .forEach(domain -> domain.attribute("name").ifPresent(name -> domains.putIfAbsent(name, domain)));
        for (Element resource : rm.child("resources").orElse(rm).children()) {
            shared.putIfAbsent(List.of(resource.name(), ResourceNaming.nameOf(resource)), resource);
        }
    }

    /** Whether the service's failover domain allows the node; true without a node. */
    public boolean runsOn(Optional<String> node, Element service) {
        Optional<Element> domain = service.attribute("domain").map(domains::get)
                // A service may leave a domain that is not restricted.
                .filter(one -> one.attribute("restricted", "0").matches("\\s*[-+]?0*[1-9].*"));
        return node.isEmpty() || domain.isEmpty() || domain.get().children("failoverdomainnode")
                .anyMatch(member -> member.attribute("name").equals(node));
    }

    /** The service and its resources, with each reference replaced by its definition. */
    public List<Element> parts(Element service) {
        List<Element> parts = new ArrayList<>();
        collect(service, parts);
        return parts;
    }

    /** The shared resource that an element refers to, or else the element itself. */
    public Element definition(Element element) {
        return element.attribute("ref").map(to -> shared.get(List.of(element.name(), to))).orElse(element);
    }

    private void collect(Element element, List<Element> parts) {
        parts.add(definition(element));
        element.children().forEach(child -> collect(child, parts));
    }
}
