package org.quorate.protocol.rgmanager;

import java.util.List;
import org.quorate.wording.Wording;

/**
 * A {@link Decision} with its kind, as managers tell each other.
 *
 * @param failures those of the deciding node that {@code why} quotes; release 0.6.0 sends none
 */
public record TypedDecision(long number, long when, int node, String what, String why, int restarts,
        DecisionKind kind, List<ResourceFailure> failures) implements Comparable<TypedDecision> {
    public TypedDecision {
        var shown = new Decision(number, when, node, what, why, restarts);
        what = shown.what();
        why = shown.why();
        kind = kind == null ? DecisionKind.OTHER : kind;
        failures = failures == null ? List.of() : List.copyOf(failures);
    }

    /** A decision that quotes no failure. */
    public TypedDecision(long number, long when, int node, String what, String why, int restarts, DecisionKind kind) {
        this(number, when, node, what, why, restarts, kind, List.of());
    }

    /** As clients get it. */
    public Decision shown() {
        return new Decision(number, when, node, what, why, restarts);
    }

    /** A decision that release 0.4.0 has passed on lacks its marks. Managers keep that copy through later upgrades. */
    private Decision plain() {
        return new Decision(number, when, node, Wording.RHCS.text(what), Wording.RHCS.text(why), restarts);
    }

    @Override
    public int compareTo(TypedDecision other) {
        // A sorted set compares its first entry with itself, and removing the marks is slow.
        if (equals(other)) {
            return 0;
        }
        return number == other.number ? plain().compareTo(other.plain()) : Long.compare(number, other.number);
    }
}
