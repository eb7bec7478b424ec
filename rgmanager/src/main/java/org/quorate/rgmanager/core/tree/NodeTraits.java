package org.quorate.rgmanager.core.tree;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ProbeExemption;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.rgmanager.core.rule.AgentDuration;
import org.quorate.rgmanager.core.rule.ConfigPath;

/**
 * The attributes of one use of a resource, which a reference can also set.
 *
 * @param independent     its failure is repaired without its siblings
 * @param nonCritical     the service goes on without it where repair does not help
 * @param enforceTimeouts an agent that takes longer than declared is killed
 * @param maxFailures     failed checks that are tolerated within {@code failureExpiry}; 0 is none
 * @param maxRestarts     repairs of an independent subtree within {@code restartExpiry}; 0 is without limit
 * @param pidFile         {@code __pid_file} as it is written
 * @param noProbeOn       the names of the nodes on which it is not probed
 * @param keepsProcesses  whether its stop may leave processes behind; empty if cluster.conf does not say
 */
record NodeTraits(boolean independent, boolean nonCritical, boolean enforceTimeouts, int maxFailures,
        Duration failureExpiry, int maxRestarts, Duration restartExpiry, Optional<String> pidFile,
        List<String> noProbeOn, Optional<Boolean> keepsProcesses, Optional<HealthCheck> health) {

    /** Reads them from the element of one use. */
    static NodeTraits read(ConfigPath use) {
        String subtree = use.attribute("__independent_subtree").orElse("");
        boolean independent = LeadingNumber.of(subtree) == 1 || subtree.equalsIgnoreCase("yes");
        boolean nonCritical = LeadingNumber.of(subtree) == 2 || subtree.equalsIgnoreCase("non-critical");
        return new NodeTraits(independent, nonCritical,
                LeadingNumber.isPositiveOrYes(use.attribute("__enforce_timeouts").orElse("")),
                number(use, "__max_failures"), duration(use, "__failure_expire_time"),
                number(use, "__max_restarts"), duration(use, "__restart_expire_time"), use.attribute("__pid_file"),
                ProbeExemption.nodesIn(use.attribute(ProbeExemption.ATTRIBUTE).orElse("")),
                use.attribute("__keep_processes").map(NodeTraits::isTrue), HealthCheck.read(use));
    }

    private static boolean isTrue(String word) {
        return Stream.of("1", "yes", "on", "true").anyMatch(word::equalsIgnoreCase);
    }

    private static int number(ConfigPath use, String attribute) {
        return Math.max(use.attribute(attribute).map(LeadingNumber::of).orElse(0), 0);
    }

    private static Duration duration(ConfigPath use, String attribute) {
        return use.attribute(attribute).map(AgentDuration::parse).orElse(Duration.ZERO);
    }

    /** Failed checks that are overlooked; only where number and time are given. */
    Optional<Threshold> tolerance() {
        return maxFailures > 0 && !failureExpiry.isZero()
                ? Optional.of(new Threshold(maxFailures, failureExpiry)) : Optional.empty();
    }

    /** Repairs of the subtree; only where number and time are given. */
    Optional<Threshold> restarts() {
        return maxRestarts > 0 && !restartExpiry.isZero()
                ? Optional.of(new Threshold(maxRestarts, restartExpiry)) : Optional.empty();
    }

    /** A root is a service: it stands for itself, and its restarts are counted as its resource says. */
    NodeTraits ofRoot() {
        return new NodeTraits(false, false, enforceTimeouts, maxFailures, failureExpiry, 0, Duration.ZERO, pidFile,
                noProbeOn, keepsProcesses, health);
    }

    /** Non-critical or not, whatever the element says. */
    NodeTraits nonCritical(boolean is) {
        return new NodeTraits(independent, is, enforceTimeouts, maxFailures, failureExpiry, maxRestarts,
                restartExpiry, pidFile, noProbeOn, keepsProcesses, health);
    }
}
