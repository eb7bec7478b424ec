package org.quorate.conga.config;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.Occurs;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.schema.ValueType;
import org.quorate.fencing.OldSpellings;
import org.quorate.metadata.AgentDescription;

/**
 * The description of an element, from which the console builds its form.
 *
 * @param repeats   whether its parent may have several
 * @param levels    the resource types that start and stop in a fixed order below it
 * @param forbidden the resource types that must not be directly below it
 */
public record Form(String name, String help, boolean repeats, List<Field> fields, List<Form> children,
        List<ResourceType.Child> levels, List<String> forbidden) {
    /**
     * An attribute.
     *
     * @param traits  such as {@code required}, {@code primary}, {@code secret} and {@code old}
     * @param effect  when a change takes effect
     * @param aliases older names of the same attribute
     */
    public record Field(String name, String help, String type, String preset, List<String> choices,
            List<String> traits, String effect, List<String> aliases) {
        public static Field of(AttributeRule rule) {
            List<String> choices = switch (rule.type()) {
                case ValueType.Words words -> words.words();
                case ValueType.Flag _, ValueType.Truth _ -> List.of("1", "0");
                case ValueType.Text _, ValueType.Whole _, ValueType.Time _ -> List.of();
            };
            var traits = new TreeSet<>(rule.traits());
            if (rule.required()) {
                traits.add("required");
            }
            rule.inherited().ifPresent(_ -> traits.add("inherited"));
            if (Secrets.isSecret(rule.name(), rule.type().toString(), rule.meaning())) {
                traits.add("secret");
            }
            return new Field(rule.name(), rule.meaning(), rule.type().toString(), rule.preset().orElse(""), choices,
                    List.copyOf(traits), rule.live().toString(), List.of());
        }
    }

    public static Form of(ElementRule rule) {
        return new Form(rule.name(), rule.meaning(), rule.occurs() == Occurs.ANY,
                rule.attributes().stream().map(Field::of).toList(), rule.children().stream().map(Form::of).toList(),
                List.of(), List.of());
    }

    public static Form of(ResourceType type) {
        return new Form(type.name(), "", true, type.parameters().stream().map(Field::of).toList(),
                List.of(of(Schema.action())), type.children(), type.forbidden());
    }

    /** The form of a fence agent, from its {@code <resource-agent>} meta-data. */
    public static Form ofFenceAgent(String name, AgentDescription agent) {
        var known = agent.parameters().stream().map(AgentDescription.Parameter::name).collect(Collectors.toSet());
        var current = agent.parameters().stream().filter(one -> !one.flags().contains("deprecated"))
                .map(AgentDescription.Parameter::name).collect(Collectors.toSet());
        return new Form(name, agent.summary(), true, agent.parameters().stream()
                .map(parameter -> fenceField(parameter, known, current)).toList(), List.of(), List.of(), List.of());
    }

    /** An agent may list two spellings without marking one as old, but it gets only one of them. */
    private static Field fenceField(AgentDescription.Parameter parameter, Set<String> known, Set<String> current) {
        String name = parameter.name();
        var others = OldSpellings.otherNames(name, known);
        String newest = OldSpellings.current(name);
        String type = parameter.type();
        var traits = Stream.of(parameter.mustBeGiven() ? "required" : "",
                !current.contains(name) || others.contains(newest) && current.contains(newest) ? "old" : "",
                Secrets.isSecret(name, type, parameter.summary()) ? "secret" : "")
                .filter(trait -> !trait.isEmpty()).toList();
        var choices = type.equals("boolean") ? List.of("1", "0") : parameter.choices();
        var aliases = Stream.concat(parameter.obsoletes().stream().filter(old -> !old.isEmpty()),
                others.stream()).distinct();
        return new Field(name, parameter.summary(), type, parameter.preset().orElse(""), choices,
                traits, Live.NOW.toString(), aliases.toList());
    }
}
