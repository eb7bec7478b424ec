package org.quorate.rgmanager.core.probe;

import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The worth of each resource's status check on this node. RHCS never asks a script on a node that has not started it,
 * so many report success always. Success is evidence only from a check that has been seen to fail, here or elsewhere.
 */
final class Credibility {
    /** By object, whether its check tells a running resource from a stopped one; absent while that is unknown. */
    private final SortedMap<String, Boolean> tells = new TreeMap<>();
    /** The objects that count as always active only because no node had seen their check fail. */
    private final SortedSet<String> presumed = new TreeSet<>();
    /** The objects whose check has succeeded on any node that did not run their service; only grows. */
    private final SortedSet<String> passedOnStandby = new TreeSet<>();
    /** The objects whose check needs no further try while another node runs them. */
    private final SortedSet<String> calibrated = new TreeSet<>();
    /** The objects that this node has stopped, and not probed since. */
    private final SortedSet<String> stopped = new TreeSet<>();
    /** The objects whose checks have said "not running" by the code for that, so that another code is no such word. */
    private final SortedSet<String> precise = new TreeSet<>();
    /** The objects for which every other standby has said the same in the last round that told anything of them. */
    private final SortedSet<String> echoed = new TreeSet<>();
    /** The objects whose finding has drawn a start here that failed; each stays until it is found inactive. */
    private final SortedSet<String> misleading = new TreeSet<>();
    /** The objects that may have run here under the cluster, and have not been found inactive here since. */
    private final SortedSet<String> unproven = new TreeSet<>();
    /** By object, the value of {@link #starts} at the beginning of the last probe that found it inactive. */
    private final SortedMap<String, Long> inactiveAt = new TreeMap<>();
    /** The number of starts on this node that may have begun a program which another service's check finds too. */
    private long starts;

    /** Whether no specification says what the agent answers for a resource that it has not started. */
    static boolean isInQuestion(TreeNode use) {
        return use.resource().rule().api() == AgentApi.RGMANAGER && !use.resource().rule().probes()
                && use.role() == Role.PLAIN;
    }

    /** A reading as it is to be taken. Many checks have no code for "not running", but this one may have. */
    Reading interpret(Reading reading) {
        return reading.is(State.INACTIVE) && reading.exitCode() != AgentExit.NOT_RUNNING
                && precise.contains(reading.object()) ? reading.in(State.ERROR) : reading;
    }

    /** Takes a reading of a probe that began when {@link #starts()} was {@code startsBefore}. */
    void learn(Reading reading, ProbeScope scope, long startsBefore) {
        String object = reading.object();
        boolean afterStop = stopped.remove(object) && scope.purpose() == ProbePurpose.CALIBRATION;
        if (reading.is(State.INACTIVE)) {
            learnInactive(reading, scope);
            inactiveAt.put(object, startsBefore);
        } else if (reading.is(State.ACTIVE) && isInQuestion(reading.use()) && scope.purpose().calibrates()) {
            if (afterStop || scope.purpose() == ProbePurpose.CALIBRATION && !tells.containsKey(object)) {
                tells.put(object, false);
                if (afterStop) {
                    presumed.remove(object);
                } else {
                    presumed.add(object);
                }
            } else if (scope.runsElsewhere() && scope.hasAddress()) {
                // It may ask that address. Another standby's failure shows that it does not.
                tells.remove(object, true);
            }
        }
        if (scope.runsElsewhere() && scope.purpose().calibrates() && !isOpen(reading)) {
            calibrated.add(object);
        }
    }

    private void learnInactive(Reading reading, ProbeScope scope) {
        String object = reading.object();
        if (isAlwaysActive(reading.use())) {
            calibrated.remove(object);
        }
        if (scope.runsElsewhere()) {
            calibrated.add(object);
        }
        if (reading.exitCode() == AgentExit.NOT_RUNNING) {
            precise.add(object);
        }
        tells.put(object, true);
        presumed.remove(object);
        echoed.remove(object);
        misleading.remove(object);
        unproven.remove(object);
    }

    /** Another node has found an object inactive. What this node has seen after its own stop counts for more. */
    void wasInactiveElsewhere(String object) {
        if (presumed.remove(object)) {
            tells.remove(object);
        }
        tells.putIfAbsent(object, true);
    }

    /** A node that does not run its service has found an object active. */
    void passedOnStandby(String object) {
        passedOnStandby.add(object);
    }

    /** In the round of this reading, the other nodes have found these objects inactive or given these answers. */
    void compare(Reading reading, Set<String> inactive, Set<String> suspect) {
        if (inactive.contains(reading.object())) {
            echoed.remove(reading.object());
        } else if (suspect.contains(reading.answer())) {
            echoed.add(reading.object());
        }
    }

    /** This node has stopped a resource. Some checks pass for ever where the resource has run once. */
    void stopped(TreeNode use) {
        calibrated.remove(Reading.objectOf(use));
        stopped.add(Reading.objectOf(use));
    }

    /** The cluster has run a resource on this node, or an earlier manager may have. */
    void mayHaveRun(TreeNode use) {
        unproven.add(Reading.objectOf(use));
    }

    /** Whether a success may be the trace of such a run, or may be all that this check ever says on this node. */
    boolean isUnproven(Reading reading) {
        return isInQuestion(reading.use()) && unproven.contains(reading.object());
    }

    /** A finding of this resource has drawn a start to this node, and that has failed. */
    void misled(TreeNode use) {
        misleading.add(Reading.objectOf(use));
    }

    /** A service with programs starts on this node. */
    void started() {
        starts++;
    }

    long starts() {
        return starts;
    }

    boolean needsCalibration(TreeNode use) {
        return isInQuestion(use) && !calibrated.contains(Reading.objectOf(use)) || isOutdated(use);
    }

    /** Whether a service has started here since the resource was last found inactive. */
    private boolean isOutdated(TreeNode use) {
        return !use.resource().rule().probes() && inactiveAt.getOrDefault(Reading.objectOf(use), starts) < starts;
    }

    /** Whether a success may be the effect of another service. It replaces no start then. */
    boolean mayBeExplained(Reading reading) {
        return isOutdated(reading.use());
    }

    /** Whether a check passed when the resource could not be active here, and has not failed since. */
    boolean isAlwaysActive(TreeNode use) {
        return isInQuestion(use) && !tells.getOrDefault(Reading.objectOf(use), true);
    }

    /** Whether a check is always active here, or has passed on a standby and has failed nowhere. */
    boolean lies(TreeNode use) {
        String object = Reading.objectOf(use);
        return isInQuestion(use) && !tells.getOrDefault(object, !passedOnStandby.contains(object));
    }

    /** Whether a reading says that the resource is active as configured, and its check is known to fail otherwise. */
    boolean proves(Reading reading) {
        return reading.is(State.ACTIVE) && !reading.isOfRole()
                && (!isInQuestion(reading.use()) || tells.getOrDefault(reading.object(), false));
    }

    /** Whether a check's answer more likely has another cause than a copy on this node. */
    boolean doubts(Reading reading) {
        return echoed.contains(reading.object()) || misleading.contains(reading.object());
    }

    /** Whether the other nodes' readings decide if this one is believed. */
    boolean isOpen(Reading reading) {
        return reading.is(State.ACTIVE) && isInQuestion(reading.use()) && !tells.containsKey(reading.object());
    }
}
