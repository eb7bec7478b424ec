package org.quorate.cman.core.message;

import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * A clusternode.
 *
 * @param id    its number
 * @param name  its name
 * @param votes its votes as the file gives them
 */
public record ConfiguredNode(NodeId id, NodeName name, int votes) implements Positional {}
