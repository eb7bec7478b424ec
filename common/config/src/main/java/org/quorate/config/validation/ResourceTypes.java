package org.quorate.config.validation;

import java.util.Optional;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;

/** The resource types by which a file is judged: those of the schema, and those that agents of one's own describe. */
@FunctionalInterface
public interface ResourceTypes {
    /** What an agent that is installed here says of its type; asked only where the schema does not know enough. */
    Optional<ResourceType> own(String name);

    /** Those of the schema alone. */
    static ResourceTypes ofSchema() {
        return _ -> Optional.empty();
    }

    /** A type. */
    default Optional<ResourceType> find(String name) {
        return Schema.type(name).or(() -> ResourceNaming.mayBeType(name) ? own(name) : Optional.empty());
    }

    /** A parameter of a type: a newer or other agent may have more than the schema knows. */
    default Optional<AttributeRule> parameter(ResourceType type, String name) {
        return type.parameter(name).or(() -> type.open() || name.startsWith("__") || name.contains(":")
                || Schema.ofAnyResource(name).isPresent() ? Optional.empty()
                : own(type.name()).flatMap(agent -> agent.parameter(name)));
    }
}
