package org.quorate.metadata;

import java.util.List;
import java.util.Optional;
import org.quorate.config.xml.Element;

/**
 * An agent's metadata. A text that the agent leaves out is empty.
 *
 * @param name       the agent's own name
 * @param summary    its short description
 * @param parameters those that have a name, in the agent's order
 * @param actions    the names of its actions, in the agent's order
 */
public record AgentDescription(String name, String summary, List<Parameter> parameters, List<String> actions) {
    /**
     * One parameter of an agent.
     *
     * @param type        of its content; {@code string} unless given
     * @param preset      its default
     * @param choices     the values of a {@code select}
     * @param flags       those of {@code primary}, {@code required}, {@code unique} and {@code deprecated} that are 1
     * @param obsoletes   the older name that it replaces
     * @param inherit     the attribute of an ancestor that supplies it
     * @param uniqueGroup the group of parameters whose values are unique together
     */
    public record Parameter(String name, String summary, String type, Optional<String> preset, List<String> choices,
            List<String> flags, Optional<String> obsoletes, Optional<String> inherit, Optional<String> uniqueGroup) {
        /** Whether the agent cannot do without a value from cluster.conf. */
        public boolean mustBeGiven() {
            return flags.contains("required") && preset.orElse("").isEmpty();
        }
    }

    /** Reads the root element of what an agent printed; empty if that is no metadata. */
    public static Optional<AgentDescription> of(Element root) {
        if (!root.name().equals("resource-agent")) {
            return Optional.empty();
        }
        var parameters = root.children("parameters").flatMap(all -> all.children("parameter"))
                .filter(one -> one.attribute("name").isPresent()).map(AgentDescription::parameter).toList();
        var actions = root.children("actions").flatMap(all -> all.children("action"))
                .flatMap(action -> action.attribute("name").stream()).toList();
        return Optional.of(new AgentDescription(root.attribute("name", ""), summary(root), parameters, actions));
    }

    private static Parameter parameter(Element parameter) {
        Optional<Element> content = parameter.child("content");
        return new Parameter(parameter.attribute("name", ""), summary(parameter),
                content.flatMap(one -> one.attribute("type")).orElse("string"),
                content.flatMap(one -> one.attribute("default")),
                content.stream().flatMap(one -> one.children("option")).map(one -> one.attribute("value", "")).toList(),
                List.of("primary", "required", "unique", "deprecated").stream()
                        .filter(flag -> parameter.attribute(flag, "0").equals("1")).toList(),
                parameter.attribute("obsoletes"), parameter.attribute("inherit"), parameter.attribute("unique-group"));
    }

    /** An attribute, or an element that may be repeated for each language. */
    private static String summary(Element described) {
        return described.attribute("shortdesc").or(() -> described.child("shortdesc").map(Element::text)).orElse("")
                .strip();
    }
}
