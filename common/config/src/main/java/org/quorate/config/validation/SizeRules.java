package org.quorate.config.validation;

import org.quorate.config.xml.Section;

/** Validation rules for the numbers of nodes and services. Daemons load any; only activating the file fails. */
final class SizeRules {
    /** The size at which docs/benchmarks.md measures. */
    static final int TESTED = 1000;
    static final int MOST = 5000;
    /** The most nodes that have run together with all daemons. */
    static final int TESTED_NODES = 64;
    /** Twice the number with which membership and updates are measured. */
    static final int MOST_NODES = 256;

    private SizeRules() {}

    static void checkNodes(Section clusternodes) {
        int nodes = clusternodes.children("clusternode").size();
        if (nodes > MOST_NODES) {
            clusternodes.error("too-many-nodes", nodes + " nodes are more than the limit of " + MOST_NODES,
                    "divide them among several clusters");
        } else if (nodes > TESTED_NODES) {
            clusternodes.warning("many-nodes", nodes + " nodes are more than the " + TESTED_NODES
                    + " on which fencing, locks and services are tested",
                    "try starts and failovers before you rely on them");
        }
    }

    static void checkServices(Section rm) {
        long services = rm.element().stream().flatMap(e -> e.children().stream())
                .filter(e -> e.name().equals("service") || e.name().equals("vm")).count();
        if (services > MOST) {
            rm.error("too-many-services", services + " services and VMs are more than the limit of " + MOST,
                    "divide them among several clusters");
        } else if (services > TESTED) {
            rm.warning("many-services", services + " services and VMs are more than the " + TESTED + " that are tested",
                    "expect slower starts and failovers");
        }
    }
}
