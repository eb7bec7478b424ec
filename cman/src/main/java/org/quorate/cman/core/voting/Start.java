package org.quorate.cman.core.voting;

import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * One start of one node.
 *
 * @param id          its number
 * @param name        its name
 * @param incarnation of this start
 */
public record Start(NodeId id, NodeName name, long incarnation) implements Positional {}
