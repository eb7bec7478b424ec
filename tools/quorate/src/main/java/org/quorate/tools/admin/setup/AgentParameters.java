package org.quorate.tools.admin.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.config.xml.Spelling;
import org.quorate.fencing.AgentMetadata;
import org.quorate.fencing.FenceFindings;
import org.quorate.fencing.OldSpellings;
import org.quorate.metadata.AgentDescription.Parameter;

/** The parameters of a fence agent as the dialog offers them: which to ask for, and which values they take. */
record AgentParameters(String agent, AgentMetadata metadata) {
    /** Asked first and in this order, and also if they are optional: no metadata requires a password. */
    private static final List<String> USUAL =
            List.of("ip", "username", "password", "community", "region", "access_key", "secret_key", "devices");
    private static final List<String> NO_SETTINGS = List.of("action", "option", "help", "usage", "version");

    /**
     * One parameter that the dialog asks for.
     *
     * @param perNode whether each node has its own value
     */
    record Question(String name, boolean required, boolean perNode) {}

    /** Those for all nodes come first. */
    List<Question> questions() {
        if (!metadata.isKnown()) {
            return List.of(new Question("password", false, false));
        }
        var kind = FencePlan.kindOf(agent);
        var required = FenceFindings.missing(kind, metadata).stream().map(OldSpellings::current).toList();
        var names = new ArrayList<>(USUAL);
        names.addAll(required);
        if (kind.needsUnfencing()) {
            names.add("key");
        } else if (!metadata.arguments().contains("port_as_ip")) {
            names.add("plug");
        }
        // Without a plug, only the address can tell the nodes apart: each has a board of its own.
        var own = List.of("plug", "key", "serial_port", required.contains("ip") && !required.contains("plug")
                ? "ip" : "uuid");
        return names.stream().distinct().filter(name -> metadata.arguments().contains(spelling(name)))
                .map(name -> new Question(spelling(name), required.contains(name), own.contains(name)))
                .sorted(Comparator.comparing(Question::perNode)).toList();
    }

    /** The newest name that the agent has for a parameter. */
    String spelling(String name) {
        String newest = OldSpellings.as(OldSpellings.current(name), metadata.arguments());
        return Stream.of(newest, name.replace('-', '_')).filter(metadata.arguments()::contains).findFirst()
                .orElse(name);
    }

    /** The names that a user can set, without old spellings. */
    List<String> names() {
        return all().filter(one -> !one.flags().contains("deprecated") && !NO_SETTINGS.contains(one.name()))
                .map(Parameter::name).filter(name -> spelling(name).equals(name)).toList();
    }

    /** The name with its description and its default, in one line. */
    String describe(String name) {
        return name + find(name).map(one -> ": " + one.summary().replaceAll("\\s+", " ") + one.preset()
                .filter(preset -> !preset.isEmpty()).map(preset -> " (default: " + preset + ")").orElse("")).orElse("");
    }

    /** Whether the value is neither echoed nor shown. A reservation key only names a node. */
    boolean isSecret(String name) {
        return !name.equals("key") && find(name).map(one -> Secrets.isSecret(name, one.type(), one.summary()))
                .orElse(Secrets.isSecret(name));
    }

    /** Why a name is wrong. The word is not repeated, since it may be a password typed at the wrong prompt. */
    Optional<String> refusalOf(String name) {
        return !metadata.isKnown() || metadata.arguments().contains(name) ? Optional.empty()
                : Optional.of(agent + " has no such parameter; " + Spelling.near(name, names()).orElse("? lists them"));
    }

    /** Why a value is wrong, without the value. */
    Optional<String> refusalOf(String name, String value) {
        return find(name).flatMap(one -> switch (one.type()) {
            case "boolean" -> Optional.of("1 or 0").filter(_ -> !value.matches("(?i)[01]|yes|no|on|off|true|false"));
            case "integer" -> Optional.of("a number").filter(_ -> !value.matches("-?[0-9]+"));
            default -> Optional.of(Spelling.either(one.choices())).filter(_ -> !one.choices().isEmpty() && one.choices()
                    .stream().noneMatch(value::equalsIgnoreCase));
        }).map(values -> name + " takes " + values);
    }

    private Optional<Parameter> find(String name) {
        return all().filter(one -> one.name().equals(name)).findFirst();
    }

    private Stream<Parameter> all() {
        return metadata.document().stream().flatMap(document -> document.parameters().stream());
    }
}
