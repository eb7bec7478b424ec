package org.quorate.tools.cman;

import java.util.List;

/**
 * A group of daemons that this node is in, as groupd(8) had them.
 *
 * @param type    {@code fence} or {@code dlm}
 * @param level   0 for fencing, 1 for locks, which wait for it
 * @param name    {@code default}, or that of the lockspace
 * @param id      its number
 * @param members node ids, ascending
 * @param state   {@code none} when nothing is under way, else groupd's word for what is waited for
 */
public record DaemonGroup(String type, int level, String name, int id, List<Integer> members, String state) {
    /** Nothing is under way. */
    static final String STABLE = "none";

    public DaemonGroup {
        members = List.copyOf(members);
    }
}
