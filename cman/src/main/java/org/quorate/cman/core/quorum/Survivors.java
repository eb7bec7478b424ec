package org.quorate.cman.core.quorum;

import java.util.List;
import org.quorate.cman.core.message.NodeReport;

/**
 * The nodes that go on when partitions meet.
 *
 * @param nodes   the members to be, in the order of their ids
 * @param mustDie hold state that may conflict with that of the members
 * @param judge   the member in whose name they are told so
 */
public record Survivors(List<NodeReport> nodes, List<NodeReport> mustDie, NodeReport judge) {}
