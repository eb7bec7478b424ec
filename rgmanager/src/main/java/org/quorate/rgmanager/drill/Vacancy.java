package org.quorate.rgmanager.drill;

import java.time.Duration;
import java.util.List;

/** The order in which the members start a driver. It only saves processes: a lock chooses among those that start. */
final class Vacancy {
    /** The command that has stored a walk starts the first driver itself. */
    private static final Duration FIRST = Duration.ofSeconds(2);
    /** The next member steps in after this time, since the one before it may hang. */
    private static final Duration GAP = Duration.ofSeconds(3);
    private static final int MOST_PLACES = 4;
    /** The node of the present step drives only if no other can, since the step may end its driver. */
    private static final Duration LAST = Duration.ofSeconds(20);

    private Vacancy() {}

    /** How long a walk must have had no driver before this member starts one. */
    static Duration waitOf(String self, List<String> members, String visited) {
        var others = members.stream().filter(node -> !node.equals(visited)).toList();
        if (others.isEmpty()) {
            return FIRST;
        }
        return self.equals(visited) ? LAST
                : FIRST.plus(GAP.multipliedBy(Math.clamp(others.indexOf(self), 0, MOST_PLACES)));
    }
}
