package org.quorate.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problem.Severity;

/**
 * Resources of one OCF agent that share values which the agent wants for one of them alone, or may want so; and those
 * that are referred to twice and have such values.
 */
final class OcfDuplicates {
    /** What rgmanager itself reads and the agent does not. */
    private static final List<String> OURS = List.of("name", "provider", "type");

    /** What somebody wants to be unique. */
    private enum Will {
        /** The agent, by a group: the second resource is not started. */
        AGENT,
        /** Perhaps the agent, which gives a hint. */
        HINT,
        /** Nobody knows, since the agent cannot be asked. */
        UNKNOWN
    }

    /** Values that have to be a resource's own, or may have to be. */
    private record Own(Will will, String values) {}

    private final OcfName name;
    private final Optional<OcfMetaData> known;
    private final Map<String, Element> taken = new TreeMap<>();

    private OcfDuplicates(OcfName name, Optional<OcfMetaData> known) {
        this.name = name;
        this.known = known;
    }

    /**
     * An error for each resource that has what an earlier one has, a warning where the agent gives but a hint. Of an
     * agent that cannot be asked there is one warning, of the first such pair: it may be that nothing needs to be
     * unique.
     *
     * @param elements   that name the agent, as they stand in the file; references are none of its resources
     * @param references to what: the first has the resource, as the first of two resources has its values
     */
    static List<Problem> among(OcfName name, List<Element> elements, Map<String, List<Element>> references,
            Optional<OcfMetaData> known) {
        OcfDuplicates duplicates = new OcfDuplicates(name, known);
        List<Problem> found = new ArrayList<>();
        for (Element element : elements) {
            if (element.attribute("ref").isEmpty()) {
                duplicates.next(element).ifPresent(found::add);
                List<Element> uses = references.getOrDefault(element.attribute("name", ""), List.of());
                uses.stream().skip(1).forEach(again -> duplicates.watched(element).stream().findFirst()
                        .ifPresent(own -> found.add(duplicates.problem(again, own, uses.getFirst()))));
            }
        }
        return known.isPresent() ? found : found.stream().limit(1).toList();
    }

    private Optional<Problem> next(Element element) {
        Optional<Problem> first = Optional.empty();
        for (Own own : watched(element)) {
            Element other = taken.putIfAbsent(own.will() + "\n" + own.values(), element);
            if (other != null && first.isEmpty()) {
                first = Optional.of(problem(element, own, other));
            }
        }
        return first;
    }

    /** What matters most in front. */
    private List<Own> watched(Element element) {
        List<Own> all = new ArrayList<>();
        known.ifPresentOrElse(agent -> {
            agent.groups().forEach(group -> add(Will.AGENT, group, element, all));
            add(Will.HINT, agent.hint(), element, all);
        }, () -> element.attributes().stream()
                .filter(attribute -> !OURS.contains(attribute.name()) && !attribute.name().startsWith("__"))
                .forEach(attribute -> add(Will.UNKNOWN, new UniqueGroup(new TreeSet<>(List.of(attribute.name()))),
                        element, all)));
        return all;
    }

    private static void add(Will will, UniqueGroup group, Element element, List<Own> all) {
        group.of(element::attribute).ifPresent(values -> all.add(new Own(will, values)));
    }

    private Problem problem(Element element, Own own, Element other) {
        Optional<String> reference = other.attribute("ref");
        String what = name + " " + own.values() + " is already used by "
                + reference.map(to -> "the reference to \"" + to)
                        .orElseGet(() -> '"' + other.attribute("name", ""))
                + "\" (line " + other.at().line() + ")";
        return switch (own.will()) {
            case AGENT -> new Problem(element.at(), Severity.ERROR, what, reference.map(_ -> "define another one")
                    .orElse("define it once in resources and refer to it"),
                    reference.map(_ -> "resource-reused").orElse("resource-unique"));
            case HINT -> new Problem(element.at(), Severity.WARNING, what + ", and the agent marks it as unique",
                    "it is started anyway", "ocf-unique");
            case UNKNOWN -> new Problem(element.at(), Severity.WARNING, what + ", and the agent is not available here "
                    + "to check whether that is allowed", "validate on a node that has the agent", "ocf-unique");
        };
    }
}
