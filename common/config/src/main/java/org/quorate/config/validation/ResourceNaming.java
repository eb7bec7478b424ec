package org.quorate.config.validation;

import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;

/** Which elements of a service are resources, and what they are called, whether or not their agent is known. */
public final class ResourceNaming {
    private ResourceNaming() {}

    /** Whether an element below a service is a resource: not one that belongs elsewhere, or changes an action. */
    public static boolean isResource(Element element) {
        return Schema.type(element.name()).isPresent() || mayBeType(element.name());
    }

    /** Whether an element of this name, which the schema does not know as a resource, can be one. */
    static boolean mayBeType(String name) {
        return !name.equals("action") && !name.contains(":") && SchemaRules.home(name).isEmpty();
    }

    /** What a resource is called, or what a reference calls it; empty if it has no name. */
    public static String nameOf(Element resource) {
        return Schema.type(resource.name()).flatMap(ResourceType::primary)
                .flatMap(primary -> resource.attribute(primary.name()))
                .or(() -> resource.attribute("name")).or(() -> resource.attribute("ref"))
                .or(() -> resource.attributes().stream().findFirst().map(Element.Attribute::value)).orElse("");
    }
}
