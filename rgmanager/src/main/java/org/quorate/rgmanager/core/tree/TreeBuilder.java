package org.quorate.rgmanager.core.tree;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.rule.ChildRule;
import org.quorate.rgmanager.core.rule.ConfigPath;
import org.quorate.rgmanager.core.rule.Diagnostic;
import org.quorate.rgmanager.core.rule.ResourceRule;
import org.quorate.rgmanager.core.rule.ResourceRules;

/** Builds the tree of cluster.conf's {@code rm}, resource by resource. */
final class TreeBuilder {
    /** What became of one element. */
    private enum Outcome {
        BUILT,
        /** There is no such element, or its definition lacks something. */
        ABSENT,
        /** It is there, but stopped by cluster.conf, or refused with a message. */
        REFUSED
    }

    private final ResourceRules rules;
    private final ResourceList resources;
    private final boolean keepsAbsent;
    /** The caller's diagnostics; only appended to. */
    private final List<Diagnostic> messages;
    private final ResourceTree tree = new ResourceTree();
    private final Replication replication;
    /** Whether the resources being read belong to an instance of a service with a primary. */
    private boolean besidePrimary;

    /**
     * What is needed to expand a service with instances into a primary and one service for each node.
     *
     * @param nodes node ids; without any, nothing is expanded
     */
    record Replication(Map<String, ServiceSettings> services, List<Integer> nodes) {}

    private TreeBuilder(ResourceRules rules, ResourceList resources, boolean keepsAbsent, Replication replication,
            List<Diagnostic> messages) {
        this.replication = replication;
        this.rules = rules;
        this.resources = resources;
        this.keepsAbsent = keepsAbsent;
        this.messages = messages;
    }

    /**
     * Resources that are defined where they are used join the list.
     *
     * @param keepsAbsent whether resources without an agent are part of the tree, or left out as rg_test does it
     */
    static ResourceTree build(ResourceRules rules, ResourceList resources, ConfigPath rm, boolean keepsAbsent,
            Replication replication, List<Diagnostic> messages) {
        TreeBuilder builder = new TreeBuilder(rules, resources, keepsAbsent, replication, messages);
        builder.undeclaredChildren(Optional.empty(), rm);
        builder.tree.roots().forEach(root -> AbsentAgent.below(root).ifPresent(why -> messages.add(Diagnostic.error(
                root.resource().fullName() + " cannot run on this node: " + why + "; install it, then restart rgmanager"
                        + " here or update cluster.conf"))));
        return builder.tree;
    }

    private void children(TreeNode parent, ConfigPath place) {
        declaredChildren(parent, place);
        undeclaredChildren(Optional.of(parent), place);
    }

    /** The types that the parent declares, grouped by type; of each up to the first that is missing or invalid. */
    private void declaredChildren(TreeNode parent, ConfigPath place) {
        Set<String> present = place.childNames();
        for (ChildRule declared : parent.ruleForChildren().children()) {
            if (declared.forbid() || !present.contains(declared.type())) {
                continue;
            }
            Optional<ResourceRule> rule = rules.find(declared.type()).filter(r -> r.type().equals(declared.type()));
            if (rule.isPresent()) {
                int position = 1;
                while (node(rule.get(), Optional.of(parent), place.child(declared.type(), position))
                        != Outcome.ABSENT) {
                    position++;
                }
            }
        }
    }

    /** All other children in document order; an invalid definition hides those behind it. */
    private void undeclaredChildren(Optional<TreeNode> parent, ConfigPath place) {
        ConfigPath child = place.anyChild(1);
        for (int position = 1; child.exists(); child = place.anyChild(++position)) {
            String name = child.name().orElseThrow();
            Optional<ResourceRule> known = rules.find(name);
            if (keepsAbsent && known.isEmpty() && parent.isPresent()) {
                absent(parent.get(), child);
            }
            Optional<ResourceRule> rule = known.filter(_ -> !isDeclared(parent, name));
            if (rule.isPresent() && node(rule.get(), parent, child) == Outcome.ABSENT) {
                messages.add(Diagnostic.output("No resource found @ " + child.path()));
                return;
            }
        }
    }

    private void absent(TreeNode parent, ConfigPath place) {
        Element element = place.elements().getFirst();
        boolean forbidden = parent.ruleForChildren().children().stream()
                .anyMatch(c -> c.forbid() && c.type().equals(element.name()));
        boolean isPrimary = besidePrimary && parent.parent().isEmpty()
                && element.name().equals(ServiceSettings.PRIMARY);
        if (ResourceNaming.isResource(element) && !forbidden && !isPrimary) {
            children(use(AbsentAgent.resource(element), Optional.of(parent), NodeTraits.read(place)), place);
        }
    }

    /** In this case of letters, that is: an element written otherwise is an undeclared child. */
    private static boolean isDeclared(Optional<TreeNode> parent, String name) {
        return parent.stream().flatMap(p -> p.ruleForChildren().children().stream())
                .anyMatch(c -> c.type().equals(name));
    }

    private Outcome node(ResourceRule rule, Optional<TreeNode> parent, ConfigPath place) {
        if (!place.exists()) {
            return Outcome.ABSENT;
        }
        if (parent.isPresent() && StoppedResource.isOne(place.elements().getFirst())) {
            return Outcome.REFUSED;
        }
        Optional<String> reference = place.attribute("ref");
        Optional<Resource> resource = reference.isPresent() ? refer(rule.type(), reference.get())
                : rules.of(place).flatMap(own -> Definition.read(own, place, true, messages));
        if (resource.isEmpty()) {
            return reference.isPresent() ? Outcome.REFUSED : Outcome.ABSENT;
        }
        if (reference.isEmpty() && !resources.store(resource.get(), messages)) {
            return Outcome.REFUSED;
        }
        if (!resource.get().usesLeft()) {
            messages.add(Diagnostic.output("Warning: Max references exceeded for resource "
                    + resource.get().attributes().getFirst().name() + " (type " + rule.type() + ")"));
            return Outcome.REFUSED;
        }
        TreeNode node = use(resource.get(), parent, NodeTraits.read(place));
        var settings = replication.services().get(node.resource().fullName());
        if (parent.isEmpty() && settings != null && settings.hasInstances() && !replication.nodes().isEmpty()) {
            expand(node, place, settings.hasPrimary());
        } else {
            children(node, place);
        }
        return Outcome.BUILT;
    }

    /** The service keeps its promotions and, below them, the content of primary. The rest goes to its instances. */
    private void expand(TreeNode service, ConfigPath place, boolean hasPrimary) {
        var instances = replication.nodes().stream()
                .map(node -> use(service.resource().instanceOn(node), Optional.empty(), NodeTraits.read(place)))
                .toList();
        var first = instances.getFirst();
        besidePrimary = hasPrimary;
        children(first, place);
        besidePrimary = false;
        instances.stream().skip(1).forEach(other -> first.children().forEach(child -> child.repeatBelow(other)));
        var innermost = service;
        for (var replica : first.subtree().filter(use -> use.role() == Role.REPLICA).toList()) {
            innermost = replica.promotionBelow(innermost);
        }
        children(innermost, place.child(ServiceSettings.PRIMARY, 1));
    }

    private Optional<Resource> refer(String type, String text) {
        Optional<Resource> found = resources.refer(type, text);
        if (found.isEmpty()) {
            messages.add(Diagnostic.output("Error: Reference to nonexistent resource " + text
                    + " (type " + type + ")"));
        } else if (found.get().inline()) {
            messages.add(Diagnostic.output("Error: Reference to inlined resource " + text
                    + " (type " + type + ") is illegal"));
            return Optional.empty();
        }
        return found;
    }

    private TreeNode use(Resource resource, Optional<TreeNode> parent, NodeTraits traits) {
        NodeTraits own = parent.isPresent() ? traits : traits.ofRoot();
        if (own.nonCritical()) {
            resource.nonCritical(true);
        }
        if (resource.nonCritical() && !resource.uses().isEmpty()) {
            messages.add(Diagnostic.output("Non-critical flag for " + resource.fullName()
                    + " is being cleared due to multiple references."));
            resource.nonCritical(false);
        }
        var role = besidePrimary && resource.action("promote", 0).isPresent() ? Role.REPLICA : Role.PLAIN;
        TreeNode node = new TreeNode(resource, parent, own.nonCritical(resource.nonCritical()), role);
        resource.usedBy(node);
        parent.ifPresentOrElse(p -> p.add(node), () -> tree.add(node));
        return node;
    }
}
