package org.quorate.tools.ccs.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.NewElement;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Occurs;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;

/** The commands that change one attribute of what is there. */
final class AttributeEdits {
    private static final Pattern SECTION_ATTRIBUTE = Pattern.compile("/cluster/([\\w/]+)/@(\\w+)");
    private static final String MAINTENANCE = NodeConfig.MAINTENANCE;
    private static final String PATH = """
            The path is an XPath, as for ccs_test and query, in quotes for the shell:
              '/cluster/clusternodes/clusternode[@name="node1"]/@votes'
            """;

    private AttributeEdits() {}

    static void add(Map<String, Edits.Edit> edits) {
        edits.put("set", Edits.Edit.changes("<xpath> <value>", 2, AttributeEdits::set)
                .explained(PATH + """
                        A missing attribute is added. The value may be empty. If it begins
                        with a dash, put -- before it.""")
                .andUpdatesOrNot());
        edits.put("unset", Edits.Edit.changes("<xpath>", 1, AttributeEdits::unset).explained(PATH).andUpdatesOrNot());
        edits.put(MAINTENANCE, Edits.Edit.changes("<node> on|off", 2, AttributeEdits::maintain)
                .with("" + Edits.WAIT + Edits.TIMEOUT + ":", "wait=" + Edits.WAIT, "timeout=" + Edits.TIMEOUT)
                .explained("""
                        on: its services go to other nodes, and it gets none until this is off, over restarts too
                            --wait                return when the cluster has settled
                            --timeout <time>      the limit of that wait; default 10m""")
                .andUpdatesOrNot());
    }

    private static void set(ConfFile file, EditOptions options) throws Refusal {
        exactly(2, options, "quote a value that contains spaces");
        if (addWithSection(file, options.words().getFirst(), options.words().get(1))) {
            return;
        }
        var attribute = attribute(file, options);
        try {
            file.edit().set(attribute.element(), attribute.name(), options.words().get(1));
        } catch (IllegalArgumentException unwritable) {
            throw Refusal.of(unwritable.getMessage());
        }
    }

    /** Sets an attribute of an optional section that the file lacks, such as totem; false if the path is not one. */
    private static boolean addWithSection(ConfFile file, String path, String value) throws Refusal {
        var parts = SECTION_ATTRIBUTE.matcher(path);
        if (!parts.matches()) {
            return false;
        }
        Element parent = file.root();
        Optional<ElementRule> rule = Optional.of(Schema.cluster());
        var missing = new ArrayList<String>();
        for (String step : parts.group(1).split("/")) {
            rule = rule.flatMap(above -> above.child(step)).filter(one -> one.occurs() != Occurs.ANY);
            if (missing.isEmpty() && parent.child(step).isPresent()) {
                parent = parent.child(step).get();
            } else {
                missing.add(step);
            }
        }
        if (missing.isEmpty() || rule.flatMap(one -> one.attribute(parts.group(2))).isEmpty()) {
            return false;
        }
        var section = NewElement.of(missing.removeLast()).with(parts.group(2), value);
        for (String name : missing.reversed()) {
            section = NewElement.of(name).with(section);
        }
        file.append(parent, section);
        return true;
    }

    private static void unset(ConfFile file, EditOptions options) throws Refusal {
        exactly(1, options, "the path needs quotes");
        var attribute = attribute(file, options);
        if (attribute.element().attribute(attribute.name()).isEmpty()) {
            throw Refusal.of(ElementPath.of(file.root(), attribute.element()) + " has no attribute " + attribute.name()
                    + "; it has " + attribute.element().attributes().stream().map(Element.Attribute::name)
                    .collect(Collectors.joining(", ")));
        }
        file.edit().remove(attribute.element(), attribute.name());
    }

    private static void exactly(int words, EditOptions options, String remedy) throws Refusal {
        if (options.words().size() > words) {
            throw Refusal.of("unexpected " + options.words().get(words) + "; " + remedy);
        }
    }

    private static AttributePath attribute(ConfFile file, EditOptions options) throws Refusal {
        var attribute = AttributePath.find(file.root(), options.words().getFirst());
        if (attribute.element() == file.root() && attribute.name().equals("config_version")) {
            throw Refusal.of("config_version is incremented automatically with each change");
        }
        return attribute;
    }

    private static void maintain(ConfFile file, EditOptions options) throws Refusal {
        exactly(2, options, "one node at a time");
        String name = options.words().getFirst();
        Element node = file.find("clusternodes", "clusternode", "name", name)
                .orElseThrow(() -> Refusal.of("node " + name + " does not exist in " + file.name() + "; it has "
                        + file.below("clusternodes", "clusternode").stream().map(one -> one.attribute("name", ""))
                        .collect(Collectors.joining(", "))));
        boolean wanted = switch (options.words().get(1)) {
            case "on" -> true;
            case "off" -> false;
            default -> throw Refusal.of("maintenance must be on or off, not " + options.words().get(1));
        };
        if (wanted && !node.attribute(MAINTENANCE, "0").equals("1")) {
            file.edit().set(node, MAINTENANCE, "1");
        } else if (!wanted) {
            file.edit().remove(node, MAINTENANCE);
        }
    }

    /** Whether a node is to have no services. */
    static boolean isMaintained(Element node) {
        return List.of("1", NodeConfig.Drain.SOFT.text()).contains(node.attribute(MAINTENANCE, "0"));
    }
}
