package org.quorate.agents;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.ValueType;
import org.quorate.config.xml.Element;

/** The type of resources that an agent's meta-data describe, as the schema describes those that it knows. */
final class CustomType {
    private CustomType() {}

    /** The type; empty if the element is no agent's, or the agent gives its type no name. */
    static Optional<ResourceType> of(Element metaData) {
        if (!metaData.name().equals("resource-agent")) {
            return Optional.empty();
        }
        List<AttributeRule> parameters = new ArrayList<>();
        metaData.children("parameters").flatMap(all -> all.children("parameter"))
                .forEach(one -> one.attribute("name").ifPresent(name -> parameters.add(parameter(name, one))));
        List<Element> children = metaData.children("special")
                .filter(special -> special.attribute("tag", "").equals("rgmanager"))
                .flatMap(special -> special.children("child")).toList();
        List<String> forbidden = children.stream().filter(child -> isOne(child, "forbid"))
                .flatMap(child -> child.attribute("type").stream()).toList();
        boolean once = metaData.children("special").flatMap(special -> special.children("attributes"))
                .anyMatch(attributes -> isOne(attributes, "maxinstances"));
        return metaData.attribute("name").filter(name -> !name.isEmpty())
                .map(name -> new ResourceType(name, once, parameters, List.of(), forbidden, false));
    }

    private static AttributeRule parameter(String name, Element parameter) {
        Set<String> traits = new HashSet<>();
        for (String trait : List.of("primary", "required", "unique")) {
            if (isOne(parameter, trait)) {
                traits.add(trait);
            }
        }
        Optional<Element> content = parameter.children("content").findFirst();
        String kind = content.flatMap(c -> c.attribute("type")).orElse("string");
        ValueType type = kind.equals("boolean") ? new ValueType.Truth() : new ValueType.Text(kind);
        return new AttributeRule(name, type, content.flatMap(c -> c.attribute("default")), traits,
                parameter.attribute("inherit"), Live.RESOURCE, "");
    }

    private static boolean isOne(Element element, String attribute) {
        return element.attribute(attribute, "0").equals("1");
    }
}
