package org.quorate.change;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The quorum now, and as cmand would count it by another cluster.conf.
 *
 * @param present     votes now
 * @param needed      votes now
 * @param presentThen votes of the same members and of the quorum device
 * @param neededThen  votes
 * @param absent      nodes of the other cluster.conf that are no members
 */
public record QuorumOutlook(int present, int needed, int presentThen, int neededThen, List<String> absent) {
    public QuorumOutlook {
        absent = List.copyOf(absent);
    }

    /** Whether the new votes would dissolve the quorum. cmand then keeps the old ones until they no longer would. */
    public boolean dissolves() {
        return present >= needed && presentThen < neededThen;
    }

    /** Whether anything changes. */
    public boolean changes() {
        return present != presentThen || needed != neededThen;
    }

    /** As a person reads it. */
    public String line() {
        return "Quorum: " + present + " votes present, " + needed + " needed; then " + presentThen + " present, "
                + neededThen + " needed" + (absent.isEmpty() ? "" : "; absent: " + absent.stream()
                .collect(Collectors.joining(", ")));
    }
}
