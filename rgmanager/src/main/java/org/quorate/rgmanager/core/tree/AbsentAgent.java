package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.ParameterRule;
import org.quorate.rgmanager.core.rule.ResourceRule;

/**
 * Resources whose type has no agent on this node. They stay in the tree, so that no service counts as started without
 * them: none of them starts, and one that was started while there was an agent cannot be stopped.
 */
final class AbsentAgent {
    private AbsentAgent() {}

    /** The resource of an element of a service, whether it is defined there or referred to. */
    static Resource resource(Element element) {
        List<ResourceAttribute> attributes = new ArrayList<>();
        attributes.add(attribute("name", ResourceNaming.nameOf(element)));
        element.attributes().stream().filter(a -> !a.name().equals("name") && !a.name().startsWith("__"))
                .forEach(a -> attributes.add(attribute(a.name(), a.value())));
        var parameters = attributes.stream().map(ResourceAttribute::rule).toList();
        var rule = new ResourceRule(element.name(), "", parameters, List.of(), List.of(), 0, true, true,
                AgentApi.ABSENT, List.of(),
                Optional.of("there is no resource agent " + element.name() + " on this node"), Optional.empty(),
                false, false, false);
        return new Resource(rule, attributes, List.of(), true);
    }

    private static ResourceAttribute attribute(String name, String value) {
        return new ResourceAttribute(new ParameterRule(name, false, false, false, false, false, Optional.empty()),
                value, false);
    }

    /** What a node or something below it lacks, to be read before the name of this machine. */
    static Optional<String> below(TreeNode node) {
        Resource resource = node.resource();
        return resource.rule().api() == AgentApi.ABSENT
                ? Optional.of(resource.fullName() + " needs the resource agent " + resource.type()
                        + ", which is not installed")
                : node.children().stream().flatMap(child -> below(child).stream()).findFirst();
    }
}
