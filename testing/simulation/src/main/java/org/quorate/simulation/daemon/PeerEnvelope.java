package org.quorate.simulation.daemon;

import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.SimulatedProcess;

/** A message between lock daemons on its way. */
public record PeerEnvelope(NodeId from, SimulatedProcess sender, long epoch, PeerMessage message) {}
