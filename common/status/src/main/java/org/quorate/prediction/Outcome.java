package org.quorate.prediction;

import java.util.List;
import java.util.stream.Stream;

/**
 * One service in a prediction.
 *
 * @param fate      the text of a {@link Fate}
 * @param from      its owner or primary before; empty for none
 * @param to        its owner or primary afterwards; several if that depends on how long agents take
 * @param instances the nodes on which an instance of it runs afterwards
 * @param reason    the text of a {@link Remark}; empty if it runs, unless it runs on unattended
 * @param detail    rgmanager's own words; may be empty
 */
public record Outcome(String service, String fate, String from, List<String> to, List<String> instances,
        String reason, String detail) {
    /** Whether this is its fate. */
    public boolean is(Fate one) {
        return fate.equals(one.text());
    }

    /** Whether its reason is one of these. */
    public boolean isFor(Remark... reasons) {
        return Stream.of(reasons).anyMatch(one -> one.text().equals(reason));
    }

    /** Whether it keeps running on a hands-off node that has lost quorum, or whose daemons have stopped. */
    public boolean runsUnattended() {
        return is(Fate.STAYS) && isFor(Remark.HANDS_OFF);
    }

    /** Whether the failure ends it. */
    public boolean goesDown() {
        return is(Fate.STOPS) || is(Fate.WAITS);
    }
}
