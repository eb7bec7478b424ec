package org.quorate.dlm.range;

import org.quorate.protocol.cman.NodeId;

/** An action for the shell to carry out: each once, in the order given. */
public sealed interface RangeEffect {
    /** Sends a message to another node. */
    record Send(NodeId to, RangeMessage message) implements RangeEffect {}

    /** Writes an answer to /dev/dlm_plock. */
    record Answer(RangeRequest answer) implements RangeEffect {}
}
