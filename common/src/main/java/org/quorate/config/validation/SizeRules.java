package org.quorate.config.validation;

import org.quorate.config.xml.Section;

/** Validation rules for the number of services. Daemons load a file of any size; only putting it into force fails. */
final class SizeRules {
    /** The size at which docs/benchmarks.md measures. */
    static final int TESTED = 1000;
    static final int MOST = 5000;

    private SizeRules() {}

    static void check(Section rm) {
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
