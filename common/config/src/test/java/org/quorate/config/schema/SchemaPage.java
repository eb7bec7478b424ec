package org.quorate.config.schema;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The schema as a page for people, in Markdown. */
public final class SchemaPage {
    private static final String HEAD = """
            # cluster.conf

            `/etc/cluster/cluster.conf`, the same on every node: XML 1.0, one root element `cluster`, all data in
            attributes, in the format of RHEL 4 to 6. Change it with `quorate config edit`. Examples are in
            `/usr/share/doc/quorate/examples`, and the limits in [Sizes](sizes.md). This page comes from the
            schema of `ccs_config_validate`.

            A changed attribute takes effect *at once* when a newer version is activated, by a *resource restart* that
            the update causes, after a *restart* of the daemon that reads it, or after a *cluster restart* (all nodes
            stopped and started). Attributes with *no effect*, and those of the
            [resources without an agent](#resources-without-an-agent), are only named here; `man cluster.conf`
            describes them too.

            *At once* also holds when an attribute is added or removed, and restarts that were counted stay counted.
            In place of a *resource restart*, an OCF agent may [reload](man/rgmanager.md#locks-and-updates) a
            parameter, and instances restart [one at a time](replicated-services.md#changing-one). A new number in
            `instances` only starts or stops the difference. A dry run says what an update would do.

            Marks: **r** required, **u** unique, **k** key of the resource (references repeat it), *new* newer than
            RHCS 3.0.12, *old* accepted for compatibility.

            """;

    private final StringBuilder page = new StringBuilder(HEAD);

    private SchemaPage() {}

    /** The whole page. */
    public static String markdown() {
        SchemaPage made = new SchemaPage();
        made.tree();
        made.element(Schema.cluster(), "");
        made.resources();
        return made.page.toString();
    }

    private void tree() {
        page.append("## The tree\n\n`1` exactly one, `?` at most one, `*` any number.\n\n");
        branch(Schema.cluster(), 1);
        page.append('\n');
    }

    private void branch(ElementRule rule, int level) {
        page.append("  ".repeat(level + 1)).append(rule.name()).append(switch (rule.occurs()) {
            case ONCE -> " 1";
            case AT_MOST_ONCE -> " ?";
            case ANY -> " *";
        }).append('\n');
        ReferenceText.children(rule).forEach(child -> branch(child, level + 1));
        switch (rule.name()) {
            case "resources", "resource-defaults" -> page.append("  ".repeat(level + 2)).append("any resource *\n");
            case "rm" -> page.append("  ".repeat(level + 2)).append("service *, vm *: any resource *, nested\n");
            default -> { }
        }
    }

    private void element(ElementRule rule, String path) {
        String full = path.isEmpty() ? rule.name() : path + "/" + rule.name();
        String reader = ReferenceText.isIgnored(rule) ? "ignored" : "read by " + rule.reader();
        page.append("## `").append(full).append("`\n\n").append(sentence(rule.meaning())).append(" (")
                .append(reader).append(")\n\n");
        attributes(ReferenceText.attributes(rule));
        if (rule.open()) {
            page.append("Other attributes are passed to the fence agent unchanged.\n\n");
        }
        ReferenceText.notes(rule).forEach(note -> page.append(folded(note)).append("\n\n"));
        String below = full.equals("cluster") ? "" : full;
        ReferenceText.children(rule).forEach(child -> element(child, below));
    }

    private void resources() {
        page.append("## Resources\n\nDefine a resource inside a `service` or `vm`, or define it in `resources` and"
                + " refer to it as `<TYPE ref=\"KEY\"/>`.\nEvery resource accepts the following attributes.\n\n");
        attributes(Schema.ofAnyResource());
        page.append("A child element `action` overrides an action's interval or timeout.\n\n");
        attributes(Schema.action().attributes());
        Schema.types().stream().filter(type -> !type.lacksAgent()).forEach(this::type);
        page.append("## Resources without an agent\n\n").append(folded(ReferenceText.WITHOUT_AGENT)).append("\n\n");
        page.append("| type | attributes |\n|---|---|\n");
        Schema.types().stream().filter(ResourceType::lacksAgent).forEach(type -> page.append("| `").append(type.name())
                .append("` | ").append(names(type.parameters())).append(" |\n"));
    }

    private void type(ResourceType type) {
        page.append("### `").append(type.name()).append("`\n\n");
        Stream<String> notes = Stream.of(
                type.name().equals("primary") ? "Its content runs on the primary of a service with instances; see"
                        + " [Replicated services](services.md#replicated-services)." : "",
                type.once() ? "Each resource of this type can be used only once." : "",
                type.forbidden().isEmpty() ? "" : "Forbidden children: " + quoted(type.forbidden()) + ".",
                type.children().isEmpty() ? "" : "Children (start/stop level): " + type.children().stream()
                        .map(child -> "`" + child.type() + "` " + child.start() + "/" + child.stop())
                        .collect(Collectors.joining(", ")) + ".");
        String line = notes.filter(note -> !note.isEmpty()).collect(Collectors.joining(" "));
        page.append(folded(line)).append(line.isEmpty() ? "" : "\n\n");
        attributes(type.parameters());
        if (type.open()) {
            page.append("Other attributes are passed to the agent. Write its `type` as `parameter_type`.\n\n");
        }
    }

    /** Lines of at most 120 columns. */
    private static String folded(String line) {
        return line.replaceAll("(.{1,120})( |$)", "$1\n").stripTrailing();
    }

    private static String quoted(List<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String names(List<AttributeRule> rules) {
        return quoted(rules.stream().map(AttributeRule::name).toList());
    }

    private void attributes(List<AttributeRule> rules) {
        var byEffect = rules.stream().collect(Collectors.partitioningBy(rule -> rule.live() != Live.NEVER));
        table(byEffect.get(true));
        if (!byEffect.get(false).isEmpty()) {
            page.append(folded("These attributes have no effect: " + names(byEffect.get(false)) + ".")).append("\n\n");
        }
    }

    /** If a change of every attribute takes effect alike, a sentence says so in place of a column. */
    private void table(List<AttributeRule> rules) {
        if (rules.isEmpty()) {
            return;
        }
        Live first = rules.getFirst().live();
        boolean alike = rules.stream().allMatch(rule -> rule.live() == first);
        if (alike) {
            page.append("A change takes effect ").append(first == Live.NOW ? "" : "by a ").append(first)
                    .append(".\n\n");
        }
        page.append("| attribute | values | default | marks |").append(alike ? "" : " a change takes effect |")
                .append(" meaning |\n").append("|---".repeat(alike ? 5 : 6)).append("|\n");
        for (AttributeRule rule : rules) {
            String preset = rule.inherited().map(from -> "from " + from).or(rule::preset).orElse("-");
            page.append("| `").append(rule.name()).append("` | ").append(rule.type()).append(" | ").append(preset)
                    .append(" | ").append(marks(rule)).append(" | ").append(alike ? "" : rule.live() + " | ")
                    .append(rule.meaning()).append(" |\n");
        }
        page.append('\n');
    }

    private static String marks(AttributeRule rule) {
        return Stream.of(rule.primary() ? "**k**" : "", rule.required() ? "**r**" : "", rule.unique() ? "**u**" : "",
                rule.traits().contains("newer") ? "*new*" : "", rule.traits().contains("old") ? "*old*" : "")
                .filter(mark -> !mark.isEmpty()).collect(Collectors.joining(" "));
    }

    private static String sentence(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + ".";
    }
}
