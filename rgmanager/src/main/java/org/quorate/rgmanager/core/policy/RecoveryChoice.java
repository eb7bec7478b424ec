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
        String rule = "recovery policy " + nameOf(policy);
        var action = action(policy, isExceeded(policy, restarts, now));
        if (action == Action.RESTART) {
            restarts.ifPresent(count -> count.add(now));
            return new RecoveryChoice(action, rule + restarts.map(r -> ", " + r.words(now)).orElse(""));
        }
        String why = restartsFirst(policy) ? rule + ", and " + restarts.orElseThrow().words(now) + " are used up"
                : rule;
        restarts.ifPresent(Threshold::clear);
        return new RecoveryChoice(action, why);
    }

    /** Whether no restart is left, as event scripts are told. */
    public static boolean isExceeded(ServicePolicy policy, Optional<Threshold> restarts, Moment now) {
        return nameOf(policy).equals("relocate") || restarts.filter(count -> count.exhausted(now)).isPresent();
    }

    /** What a policy wants, by whether its restarts {@linkplain #isExceeded are exceeded}. */
    public static Action action(ServicePolicy policy, boolean exceeded) {
        if (restartsFirst(policy) && !exceeded) {
            return Action.RESTART;
        }
        return nameOf(policy).contains("disable") ? Action.DISABLE : Action.RELOCATE;
    }

    private static boolean restartsFirst(ServicePolicy policy) {
        return !nameOf(policy).equals("disable") && !nameOf(policy).equals("relocate");
    }

    private static String nameOf(ServicePolicy policy) {
        return policy.recovery().toLowerCase(Locale.ROOT);
    }
}
