package org.quorate.rgmanager.core.probe;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The worth of each resource's status check on this node. RHCS never asks a script on a node that has not started it,
 * so many report success always. Success is evidence only from a check that has been seen to fail, here or elsewhere.
 */
final class Credibility {
    /** By object, whether its check tells a running resource from a stopped one; absent while that is unknown. */
    private final SortedMap<String, Boolean> tells = new TreeMap<>();
    /** The objects that were checked while another node ran them. A check that asks over the network passes then. */
    private final SortedSet<String> calibrated = new TreeSet<>();

    /** Whether no specification says what the agent answers for a resource that it has not started. */
    static boolean isInQuestion(TreeNode use) {
        return use.resource().rule().api() == AgentApi.RGMANAGER && !use.resource().rule().probes()
                && use.role() == Role.PLAIN;
    }

    void learn(Reading reading, ProbePurpose purpose, boolean runsElsewhere) {
        if (!isInQuestion(reading.use())) {
            return;
        }
        if (reading.is(Reading.State.INACTIVE)) {
            if (isAlwaysActive(reading.use())) {
                calibrated.remove(reading.object());
            }
            tells.put(reading.object(), true);
        } else if (reading.is(Reading.State.ACTIVE) && purpose == ProbePurpose.CALIBRATION) {
            tells.put(reading.object(), false);
        } else if (reading.is(Reading.State.ACTIVE) && purpose == ProbePurpose.LATE_CALIBRATION) {
            tells.remove(reading.object(), true);
        }
        if (runsElsewhere && (purpose.calibrates() || reading.is(Reading.State.INACTIVE))) {
            calibrated.add(reading.object());
        }
    }

    /** Another node has found an object inactive. What this node has seen itself counts for more. */
    void wasInactiveElsewhere(String object) {
        tells.putIfAbsent(object, true);
    }

    /** This node has stopped a resource. Some checks pass for ever where the resource has run once. */
    void stopped(TreeNode use) {
        calibrated.remove(Reading.objectOf(use));
    }

    boolean needsCalibration(TreeNode use) {
        return isInQuestion(use) && !calibrated.contains(Reading.objectOf(use));
    }

    /** Whether a check passed when the resource could not be active here, and has not failed since. */
    boolean isAlwaysActive(TreeNode use) {
        return isInQuestion(use) && !tells.getOrDefault(Reading.objectOf(use), true);
    }

    /** Whether a reading proves that the resource is active as configured. */
    boolean proves(Reading reading) {
        return reading.is(Reading.State.ACTIVE) && !reading.isOfRole()
                && (!isInQuestion(reading.use()) || tells.getOrDefault(reading.object(), false));
    }

    /** Whether the other nodes' readings decide what this one means. */
    boolean isOpen(Reading reading) {
        return reading.is(Reading.State.ACTIVE) && isInQuestion(reading.use()) && !tells.containsKey(reading.object());
    }
}
