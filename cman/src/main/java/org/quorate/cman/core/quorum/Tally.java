package org.quorate.cman.core.quorum;

import java.util.SortedMap;
import org.quorate.protocol.cman.NodeId;

/**
 * The votes of an epoch, as the daemons and commands see them.
 *
 * @param members   the votes of each member
 * @param quorum    needed and present
 * @param expected  the votes of the complete cluster
 * @param device    the votes of the quorum device; 0 while a member stands by for them, -1 without one
 * @param quorate   whether the members may act
 * @param waits     what keeps them inquorate, apart from their votes
 * @param needsDisk whether they lack quorum, and one of them stands by for the disk's votes that would give it
 */
public record Tally(SortedMap<NodeId, Integer> members, Quorum quorum, int expected, int device, boolean quorate,
        QuorumWait waits, boolean needsDisk) {}
