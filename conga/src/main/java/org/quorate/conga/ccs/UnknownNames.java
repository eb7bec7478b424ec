package org.quorate.conga.ccs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.agents.InstalledAgents;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;

/**
 * Finds elements and attributes that neither the schema nor an agent knows. ccs checks no more than that after an edit,
 * because a file that is built step by step is incomplete in between.
 */
final class UnknownNames {
    private final InstalledAgents agents;
    private final List<String> found = new ArrayList<>();

    private UnknownNames(InstalledAgents agents) {
        this.agents = agents;
    }

    static List<String> in(ConfigText config, InstalledAgents agents) {
        var names = new UnknownNames(agents);
        names.section(config.root(), Schema.cluster());
        return names.found;
    }

    private void section(Element element, ElementRule rule) {
        attributes(element, name -> rule.open() || rule.attribute(name).isPresent());
        for (var child : element.children()) {
            rule.child(child.name()).ifPresentOrElse(known -> section(child, known), () -> resource(child));
        }
    }

    private void resource(Element element) {
        if (element.name().equals("action")) {
            section(element, Schema.action());
            return;
        }
        Schema.type(element.name()).or(() -> agents.own(element.name())).ifPresentOrElse(type -> attributes(element,
                name -> type.open() || type.parameter(name).or(() -> Schema.ofAnyResource(name)).isPresent()),
                () -> found.add("unknown element <" + element.name() + ">"));
        element.children().forEach(this::resource);
    }

    private void attributes(Element element, Predicate<String> known) {
        element.attributes().stream().map(Element.Attribute::name).filter(known.negate())
                .forEach(name -> found.add("<" + element.name() + "> has no attribute " + name));
    }
}
