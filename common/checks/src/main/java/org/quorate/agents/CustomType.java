package org.quorate.agents;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.ValueType;
import org.quorate.config.xml.Element;
import org.quorate.metadata.AgentDescription;

/** The type of resources that an agent's meta-data describe, as the schema describes those that it knows. */
final class CustomType {
    private CustomType() {}

    /** The type; empty if the element is no agent's, or the agent gives its type no name. */
    static Optional<ResourceType> of(Element metaData) {
        List<Element> children = metaData.children("special")
                .filter(special -> special.attribute("tag", "").equals("rgmanager"))
                .flatMap(special -> special.children("child")).toList();
        List<String> forbidden = children.stream().filter(child -> isOne(child, "forbid"))
                .flatMap(child -> child.attribute("type").stream()).toList();
        boolean once = metaData.children("special").flatMap(special -> special.children("attributes"))
                .anyMatch(attributes -> isOne(attributes, "maxinstances"));
        return AgentDescription.of(metaData).filter(agent -> !agent.name().isEmpty())
                .map(agent -> new ResourceType(agent.name(), once,
                        agent.parameters().stream().map(CustomType::rule).toList(), List.of(), forbidden, false));
    }

    private static AttributeRule rule(AgentDescription.Parameter parameter) {
        Set<String> traits = new HashSet<>(parameter.flags());
        traits.remove("deprecated");
        String kind = parameter.type();
        ValueType type = kind.equals("boolean") ? new ValueType.Truth() : new ValueType.Text(kind);
        return new AttributeRule(parameter.name(), type, parameter.preset(), traits, parameter.inherit(),
                Live.RESOURCE, parameter.summary());
    }

    private static boolean isOne(Element element, String attribute) {
        return element.attribute(attribute, "0").equals("1");
    }
}
