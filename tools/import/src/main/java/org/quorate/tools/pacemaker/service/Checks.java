package org.quorate.tools.pacemaker.service;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.Check;

/** The {@code check} elements: one for each connectivity resource and each number of targets that a rule asks for. */
final class Checks {
    private static final int LONGEST_NAME = 64;

    private final Notes notes;
    private final Names names = new Names(LONGEST_NAME);
    private final Map<String, Check> byAttribute = new HashMap<>();
    /** The names of the elements, by the number of targets that must work. */
    private final Map<Check, Map<Integer, String>> elements = new LinkedHashMap<>();

    Checks(List<Check> checks, Notes notes) {
        this.notes = notes;
        for (Check check : checks) {
            Notes own = notes.about(check.resource());
            elements.put(check, new TreeMap<>());
            boolean first = byAttribute.putIfAbsent(check.attribute(), check) == null;
            check.resource().lineage().forEach(one -> own.approximated(one.origin(), one.equals(check.resource())
                    ? check.difference() + (first ? "" : "; rules use the first resource that sets this attribute")
                    : "the check for " + check.resource().id() + " runs on every node"));
        }
    }

    /** The resource that sets a node attribute. */
    Optional<Check> setting(String attribute) {
        return Optional.ofNullable(byAttribute.get(attribute));
    }

    /** The name of the check that passes while so many targets work. */
    String name(Check check, int least) {
        return elements.get(check).computeIfAbsent(least,
                _ -> names.claim(check.attribute() + (least == 1 ? "" : "-at-least-" + least)));
    }

    void addTo(Tag rm) {
        elements.forEach((check, variants) -> {
            if (variants.isEmpty()) {
                name(check, 1);
            }
            variants.forEach((least, name) -> rm.add(notes.about(check.resource()).explain(check.tag(name, least))));
        });
    }
}
