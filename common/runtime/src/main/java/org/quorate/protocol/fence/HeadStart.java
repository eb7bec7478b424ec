package org.quorate.protocol.fence;

import java.util.List;

/**
 * The head start in a fence race, as one of the two nodes sees it.
 *
 * @param peer          the other node
 * @param millis        the head start in force
 * @param neededMillis  what this node needs for certain to have switched the peer off
 * @param slowestMillis the longest time that a real fencing of the peer has taken; 0 if none was timed
 * @param written       whether cluster.conf sets the head start
 * @param untimed       the numbers of the peer's methods, from 1, for which that need is a guess
 */
public record HeadStart(String peer, long millis, long neededMillis, long slowestMillis, boolean written,
        List<Integer> untimed) {
    public HeadStart {
        untimed = List.copyOf(untimed);
    }
}
