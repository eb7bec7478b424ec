package org.quorate.ccsd.nodeagent.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agents.OcfName;
import org.quorate.config.Secrets;
import org.quorate.config.edit.Outline;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Schema;
import org.quorate.config.schema.ValueType;
import org.quorate.config.xml.Element;

/**
 * A cluster.conf for any user: all elements and attributes, but only the values that are known to be no secrets.
 * Equal values of an attribute get equal placeholders, so that references and rules of uniqueness still hold.
 */
final class ConfigOutline {
    /** They identify an element or its agent. */
    private static final Set<String> NAMES = Set.of("name", "ref", "agent");
    /** Their parameters are an agent's, even those that the schema lists. */
    private static final Set<String> FENCING = Set.of("fencedevice", "device");
    /** Command lines and addresses of other systems, which may carry a credential in any form. */
    private static final Pattern FREE_TEXT = Pattern.compile(".*(program|file|options|uri|url)");

    private final StringBuilder text = new StringBuilder();
    private final Map<List<String>, String> placeholders = new HashMap<>();

    private ConfigOutline() {}

    static byte[] of(Element cluster) {
        var outline = new ConfigOutline();
        outline.write(cluster, Optional.of(Schema.cluster()));
        return outline.text.toString().getBytes(UTF_8);
    }

    private void write(Element element, Optional<ElementRule> rule) {
        boolean root = text.isEmpty();
        text.append('<').append(element.name());
        for (var one : element.attributes()) {
            boolean shown = one.value().isEmpty() || isPublic(element, rule, one.name())
                    && !Secrets.holdsSecret(one.name(), one.value(), Set.of());
            text.append(' ').append(one.name()).append("=\"");
            writeEscaped(shown ? one.value() : placeholder(one.name(), one.value()));
            text.append('"');
        }
        if (root && element.attribute(Outline.ATTRIBUTE).isEmpty()) {
            text.append(' ').append(Outline.ATTRIBUTE).append("=\"1\"");
        }
        text.append('>').append(element.text().isEmpty() ? "" : placeholder("", element.text()));
        element.children().forEach(child -> write(child, child.name().equals("action") ? Optional.of(Schema.action())
                : rule.flatMap(parent -> parent.child(child.name()))));
        text.append("</").append(element.name()).append(">\n");
    }

    private static boolean isPublic(Element element, Optional<ElementRule> rule, String attribute) {
        if (NAMES.contains(attribute)
                || Schema.ofAnyResource(attribute).isPresent() && !attribute.equals(HealthTarget.ATTRIBUTE)
                || element.name().equals(OcfName.ELEMENT) && List.of("provider", "type").contains(attribute)) {
            return true;
        }
        if (FENCING.contains(element.name()) || FREE_TEXT.matcher(attribute).matches()) {
            return false;
        }
        boolean service = List.of("service", "vm").contains(element.name());
        return Schema.type(element.name())
                .map(type -> type.parameter(attribute)
                        .filter(one -> service || one.primary() || !(one.type() instanceof ValueType.Text)))
                .orElseGet(() -> rule.flatMap(known -> known.attribute(attribute))).isPresent();
    }

    private String placeholder(String attribute, String value) {
        return placeholders.computeIfAbsent(List.of(attribute, value), _ ->
                Outline.placeholder(placeholders.size() + 1));
    }

    private void writeEscaped(String value) {
        value.chars().forEach(one -> text.append(one < ' ' || "&<\"".indexOf(one) >= 0 ? "&#" + one + ";"
                : String.valueOf((char) one)));
    }
}
