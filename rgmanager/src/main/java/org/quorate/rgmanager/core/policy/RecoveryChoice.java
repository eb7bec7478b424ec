package org.quorate.rgmanager.core.policy;

import java.util.Locale;
import java.util.Optional;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.time.Moment;

/**
 * What a service's recovery policy wants after a failed check.
 *
 * @param rule the policy and its count, in words
 */
public record RecoveryChoice(Action action, String rule) {
    /** What is done. */
    public enum Action { RESTART, RELOCATE, DISABLE }

    /** Decides, and counts the restart or begins the count anew. */
    public static RecoveryChoice after(ServicePolicy policy, Optional<Threshold> restarts, Moment now) {
        String recovery = policy.recovery().toLowerCase(Locale.ROOT);
        String rule = "recovery policy " + recovery;
        boolean restartsFirst = !recovery.equals("disable") && !recovery.equals("relocate");
        if (restartsFirst && restarts.filter(count -> count.exhausted(now)).isEmpty()) {
            restarts.ifPresent(count -> count.add(now));
            return new RecoveryChoice(Action.RESTART, rule + restarts.map(r -> ", " + r.words(now)).orElse(""));
        }
        String why = restartsFirst ? rule + ", and " + restarts.orElseThrow().words(now) + " are used up" : rule;
        restarts.ifPresent(Threshold::clear);
        return new RecoveryChoice(recovery.contains("disable") ? Action.DISABLE : Action.RELOCATE, why);
    }
}
