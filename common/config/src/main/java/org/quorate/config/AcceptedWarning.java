package org.quorate.config;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.config.xml.Element;

/**
 * An element {@code accepted_warning}: a warning that an administrator knows of, and that leaves the verdict alone.
 *
 * @param names   all names in the warning, separated by blanks
 * @param untilMs its end, in wall-clock time
 */
public record AcceptedWarning(String kind, String names, long untilMs, String reason) {
    /** The element's name. */
    public static final String ELEMENT = "accepted_warning";

    /** Those of a cluster that have not ended. */
    public static List<AcceptedWarning> inForce(Element cluster, long nowMs) {
        return cluster.children(ELEMENT).flatMap(one -> of(one).stream()).filter(one -> one.untilMs > nowMs).toList();
    }

    /** Empty if the element has no valid end. */
    public static Optional<AcceptedWarning> of(Element element) {
        try {
            return Optional.of(new AcceptedWarning(element.attribute("kind", ""), element.attribute("names", ""),
                    Instant.parse(element.attribute("until", "")).toEpochMilli(), element.attribute("reason", "")));
        } catch (DateTimeException | ArithmeticException malformed) {
            return Optional.empty();
        }
    }

    /** Whether it is about this very problem. Another node or device with the same fault is a new warning. */
    public boolean covers(String otherKind, List<String> otherNames) {
        return kind.equals(otherKind) && names.equals(String.join(" ", otherNames));
    }
}
