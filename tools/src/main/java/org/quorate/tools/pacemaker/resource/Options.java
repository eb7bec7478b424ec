package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;

/** Reports the meta-attributes that have no counterpart in cluster.conf. */
public final class Options {
    private static final Set<String> CONVERTED = Set.of("target-role", "is-managed", "maintenance",
            "resource-stickiness", "migration-threshold", "failure-timeout", "promotable", "clone-max",
            "clone-node-max", "promoted-max", "promoted-node-max", "globally-unique", "notify", "interleave",
            "collocated", "remote-node");
    /** The values with which Pacemaker does what rgmanager always does. */
    private static final Map<String, Set<String>> HARMLESS = Map.of("priority", Set.of("0"), "clone-min", Set.of("0"),
            "requires", Set.of("fencing", "unfencing"), "multiple-active", Set.of("stop_start"));

    private Options() {}

    /** Reports those that a resource sets itself. */
    public static void report(Resource resource, Notes notes) {
        Values options = resource.settings().options();
        boolean group = resource.kind() == Resource.Kind.GROUP;
        boolean migrates = VirtualMachine.isOne(resource);
        report(resource.origin(), options, lost(options).filter(name -> !(group && name.equals("ordered"))
                && !(migrates && name.equals("allow-migrate"))).toList(), notes);
        resource.settings().utilization().conditional().forEach(set -> notes.ignored(set, "utilization with a rule"));
        if (options.get("remote-node").isPresent()) {
            notes.leftOut(resource.origin(), "it runs, but not as a guest node, so no resource is placed inside it");
        }
    }

    /** Reports those of {@code rsc_defaults} and {@code op_defaults}. */
    public static void reportDefaults(Cib cib, Notes notes) {
        Values resources = cib.defaults("rsc_defaults");
        report(cib.origin("rsc_defaults"), resources, lost(resources).toList(), notes);
        Values operations = cib.defaults("op_defaults");
        report(cib.origin("op_defaults"), operations,
                operations.namesBesides(Set.of("timeout", "interval", "on-fail", "record-pending")), notes);
    }

    private static Stream<String> lost(Values options) {
        return options.namesBesides(CONVERTED).stream()
                .filter(name -> !HARMLESS.getOrDefault(name, Set.of()).contains(options.word(name, "")))
                .filter(name -> !Set.of("ordered", "allow-migrate").contains(name) || options.is(name, false));
    }

    private static void report(Origin origin, Values options, List<String> lost, Notes notes) {
        if (!lost.isEmpty()) {
            notes.approximated(origin, "no counterpart for " + String.join(", ", lost));
        }
        options.conditional().forEach(set -> notes.ignored(set, "options with a rule"));
    }
}
