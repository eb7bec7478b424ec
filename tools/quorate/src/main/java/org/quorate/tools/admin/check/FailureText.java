package org.quorate.tools.admin.check;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.health.Failure;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.tools.cli.JsonText;

/** The words of {@code quorate} for the cause of a problem. */
public final class FailureText {
    private FailureText() {}

    /** One line for each failure, or else the daemon's sentence; none if there is no cause. */
    public static List<String> causes(HealthProblem problem) {
        return problem.failures().isEmpty() ? Stream.of(problem.cause()).filter(text -> !text.isEmpty()).toList()
                : problem.failures().stream().map(FailureText::of).toList();
    }

    /** The word before such a line. A pause has the reason that a person gave. */
    public static String label(HealthProblem problem) {
        return problem.is(ProblemKind.SERVICE_FROZEN, ProblemKind.RESOURCE_PAUSED) ? "Reason" : "Cause";
    }

    /** The values of a problem's failures. */
    public static List<Map<String, Object>> json(HealthProblem problem) {
        return problem.failures().stream().map(one -> JsonText.object("nodes", one.nodes(), "resource", one.resource(),
                "action", one.action(), "kind", one.kind(), "amount", one.amount(), "output", one.output())).toList();
    }

    private static String of(Failure failure) {
        String what = switch (failure.action()) {
            case ResourceFailure.HEALTH -> "the health check";
            case "status", "monitor" -> "the status check";
            default -> "the " + failure.action();
        } + " of " + failure.resource();
        String where = " on " + String.join(", ", failure.nodes());
        String how;
        if (failure.is(ResourceFailure.Kind.TIMED_OUT)) {
            how = " did not succeed" + where + " within " + failure.amount() + " s";
        } else if (failure.is(ResourceFailure.Kind.AWAITED)) {
            how = " does not pass" + where;
        } else {
            how = " failed" + where + (failure.is(ResourceFailure.Kind.EXITED) && failure.output().isEmpty()
                    ? " with exit status " + failure.amount() : "");
        }
        return what + how + (failure.output().isEmpty() ? "" : ": " + failure.output());
    }
}
