package org.quorate.health;

import java.util.List;

/**
 * One thing that is wrong. Kind and severity are text, so that luci can show those of a newer ricci.
 *
 * @param kind    a {@link ProblemKind#text}
 * @param subject the node or service that it is about; empty for the cluster
 * @param names   the names in title and remedy, for translations
 * @param cause   in the words of the daemon that knows; may be empty
 * @param sinceMs wall-clock time; 0 if it is not known
 * @param seenBy  the node that saw it; empty for the console
 */
public record HealthProblem(String kind, String severity, String subject, List<String> names, String title,
        String cause, String remedy, long sinceMs, String seenBy) {
    HealthProblem because(String why) {
        return new HealthProblem(kind, severity, subject, names, title, why, remedy, sinceMs, seenBy);
    }

    HealthProblem since(long ms) {
        return new HealthProblem(kind, severity, subject, names, title, cause, remedy, ms, seenBy);
    }

    HealthProblem seenBy(String node) {
        return new HealthProblem(kind, severity, subject, names, title, cause, remedy, sinceMs, node);
    }

    /** Equal for the same problem at another time or from another node. */
    List<Object> identity() {
        return List.of(kind, subject, names);
    }

    /** Its severity. */
    public Severity weight() {
        return Severity.of(severity);
    }
}
