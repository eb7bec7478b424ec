package org.quorate.tools.core;

import java.util.Optional;
import org.quorate.tools.core.ResetEvent.NodesSeen;
import org.quorate.tools.core.ResetEvent.Predicted;
import org.quorate.walk.WalkStep;

/** The rules that a reset shares with the command of a patch, which may reboot its node. */
public record ResetRules(WalkStep step) {
    /** Why the step must not take its node away; empty if the cluster can spare it. */
    public Optional<String> objection(Predicted predicted) {
        if (step.kind() != WalkStep.Kind.CRASH && !predicted.drained()) {
            return Optional.of("somebody has resumed " + step.node() + ", so it may run services");
        }
        return predicted.objections().isEmpty() ? Optional.empty()
                : Optional.of("it was not begun, because " + String.join("; ", predicted.objections()));
    }

    /** Why a new boot of the node could not be recognized; empty if it could. */
    public Optional<String> unknownBoot(Boots boots) {
        return boots.byNode().containsKey(step.node()) ? Optional.empty()
                : Optional.of(step.node() + " does not tell when it has booted");
    }

    /** What is missing until the node has booted since the mark, and takes part again; empty if nothing is. */
    public Optional<String> whyNotBack(NodesSeen seen, String mark) {
        String node = step.node();
        boolean rebooted = seen.boots().rebootedSince(mark).contains(node);
        if (rebooted && (step.fences() || seen.withRgmanager().contains(node))) {
            return Optional.empty();
        } else if (step.fences() || !seen.members().has(node)) {
            return Optional.of(node + " has not rejoined with a new boot; is it switched on, and does the cluster"
                    + " software start at its boot?");
        }
        return Optional.of(node + (rebooted ? " has booted, but its rgmanager does not run"
                : " has not gone down for its reboot"));
    }
}
