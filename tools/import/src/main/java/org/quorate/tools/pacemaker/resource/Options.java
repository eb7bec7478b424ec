package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;

/** Reads the meta-attributes that need no counterpart in cluster.conf, so that they are not reported as unread. */
public final class Options {
    /** These matter only beside a preference, an order or a threshold, and are converted or noted there. */
    private static final List<String> CONDITIONAL = List.of("resource-stickiness", "interleave", "failure-timeout",
            "critical");
    /** The values with which Pacemaker does what rgmanager always does. */
    private static final Map<String, Set<String>> USUAL = Map.of("priority", Set.of("0"), "clone-min", Set.of("0"),
            "clone-node-max", Set.of("1"), "promoted-node-max", Set.of("1"),
            "requires", Set.of("fencing", "unfencing"), "multiple-active", Set.of("stop_start"),
            "ordered", Set.of("false", "no"), "allow-migrate", Set.of("false", "no"));

    private Options() {}

    /** Reads those of a resource that is converted. */
    public static void read(Resource resource, Notes notes) {
        Values options = resource.settings().inherited();
        CONDITIONAL.forEach(options::get);
        // rgmanager notifies each agent that can be notified.
        options.get("notify");
        USUAL.forEach((name, usual) -> options.get(name, value -> usual.contains(value.toLowerCase(Locale.ROOT))));
        if (resource.isUnique() && resource.kind() == Resource.Kind.CLONE) {
            notes.approximated(resource.origin(), "each node keeps its own instance number, so a lost instance is not"
                    + " taken over; the agent is told that the clone is not globally unique");
        }
        if (resource.settings().options().get("remote-node").isPresent()) {
            notes.leftOut(resource.origin(), "it runs, but not as a guest node, so no resource is placed inside it");
        }
    }
}
