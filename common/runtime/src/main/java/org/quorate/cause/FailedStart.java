package org.quorate.cause;

import java.util.Optional;

/** The reason that rgmanager gives for a failed start. It is stored and sent as text, also by older releases. */
public final class FailedStart {
    private FailedStart() {}

    /** The reason for a node and the agent's error, which may be empty. */
    public static String reason(String node, String error) {
        return opening(node) + (error.isEmpty() ? "" : " (" + error + ")");
    }

    /** The agent's error, for a sentence that names the node itself; empty if the reason is another one. */
    public static Optional<String> errorIn(String reason, String node) {
        String opening = opening(node);
        if (reason.equals(opening)) {
            return Optional.of("");
        }
        return reason.startsWith(opening + " (") && reason.endsWith(")")
                ? Optional.of(reason.substring(opening.length() + 2, reason.length() - 1)) : Optional.empty();
    }

    private static String opening(String node) {
        return "it did not start on " + node;
    }
}
