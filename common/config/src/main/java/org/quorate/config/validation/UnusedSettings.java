package org.quorate.config.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;

/**
 * Settings of a cluster.conf that are accepted and change nothing: those that cluster.conf(5) calls old and that no
 * daemon reads. The schema is the one place that says which they are.
 */
public final class UnusedSettings {
    private UnusedSettings() {}

    /** One line that names all of a file; nothing if there are none. */
    public static Optional<String> line(Element cluster) {
        return line(cluster, "");
    }

    /** The same of the sections that a daemon reads, by the name that the schema gives it, such as {@code fenced}. */
    public static Optional<String> line(Element cluster, String daemon) {
        List<String> found = new ArrayList<>();
        collect(cluster, Schema.cluster(), daemon, found);
        return found.isEmpty() ? Optional.empty() : Optional.of(Live.NEVER + ": " + String.join(", ", found));
    }

    private static void collect(Element element, ElementRule rule, String daemon, List<String> found) {
        if (daemon.isEmpty() || daemon.equals(rule.reader())) {
            for (Element.Attribute attribute : element.attributes()) {
                if (rule.attribute(attribute.name()).filter(UnusedSettings::isUnused).isPresent()) {
                    found.add(attribute.name() + " of " + element.name() + " (line " + element.at().line() + ")");
                }
            }
        }
        for (Element child : element.children()) {
            rule.child(child.name()).ifPresent(known -> collect(child, known, daemon, found));
        }
    }

    private static boolean isUnused(AttributeRule rule) {
        return rule.live() == Live.NEVER && rule.traits().contains("old");
    }
}
