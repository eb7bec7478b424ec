package org.quorate.rgmanager.core.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.quorate.config.Secrets;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceAttribute;

/**
 * An attribute in which a resource of a new configuration differs from what it was.
 *
 * @param line   for people: which, and how
 * @param effect what it means to the running resource; {@code EQUAL} if only rgmanager reads the attribute
 */
record Difference(String line, Comparison effect) {
    /** The attributes of a service or VM that its agent ignores. They are not marked in the agents' metadata. */
    private static final List<String> POLICY = List.of("domain", "autostart", "exclusive", "recovery", "hardrecovery",
            "depend", "depend_mode", "max_restarts", "restart_expire_time", "priority");

    /** All of them, in the order of the old attributes, then those that are new. */
    static List<Difference> between(Resource old, Resource now) {
        List<Difference> all = new ArrayList<>();
        for (ResourceAttribute before : old.attributes()) {
            var after = now.attribute(before.name());
            if (after.isEmpty()) {
                String was = value(before).equals(Secrets.HIDDEN) ? Secrets.HIDDEN : "(" + before.value() + ")";
                all.add(new Difference(before.name() + " " + was + " was removed", effect(before, old, now)));
            } else if (before.differsInKind(after.get())) {
                all.add(new Difference(ofKind(before, after.get()), Comparison.DIFFERENT));
            } else if (!before.value().equals(after.get().value())) {
                all.add(new Difference(before.name() + " changes from " + shown(before) + " to " + shown(after.get()),
                        effect(after.get(), old, now)));
            }
        }
        for (ResourceAttribute after : now.attributes()) {
            if (old.attribute(after.name()).isEmpty()) {
                all.add(new Difference(after.name() + " is new: " + value(after), effect(after, old, now)));
            }
        }
        return all;
    }

    private static Comparison effect(ResourceAttribute attribute, Resource old, Resource now) {
        if (POLICY.contains(attribute.name()) && (now.type().equals("service") || now.type().equals("vm"))) {
            return Comparison.EQUAL;
        }
        // Old agents call too much reloadable. What a lock stands for is stopped before that lock is released.
        boolean sameObject = now.rule().api() != AgentApi.OCF || partsOf(old).equals(partsOf(now));
        return attribute.rule().reconfig() && sameObject ? Comparison.RECONFIGURED : Comparison.DIFFERENT;
    }

    private static Optional<SortedSet<Part>> partsOf(Resource resource) {
        return resource.uses().stream().findFirst().map(PartNames::of);
    }

    private static String ofKind(ResourceAttribute before, ResourceAttribute after) {
        if (before.inherited() == after.inherited()) {
            return "the agent's metadata for " + after.name() + " changed";
        }
        return after.name() + (after.inherited() ? " is inherited now"
                : " is set to " + value(after) + " and not inherited any more");
    }

    private static String shown(ResourceAttribute attribute) {
        return attribute.value().isEmpty() ? "\"\"" : value(attribute);
    }

    /** The lines go into previews and logs. */
    private static String value(ResourceAttribute attribute) {
        return Secrets.shown(attribute.name(), attribute.value());
    }
}
