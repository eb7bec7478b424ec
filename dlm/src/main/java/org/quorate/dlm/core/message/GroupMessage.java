package org.quorate.dlm.core.message;

import java.util.List;
import org.quorate.protocol.cman.NodeId;

/**
 * An ordered message between dlmds, sent through cmand: it reaches a node also where the connections
 * between dlmds do not.
 */
public sealed interface GroupMessage {
    /**
     * The sender lives, and this is how far it has come.
     *
     * @param round  of the epoch's roll call, 1 the first
     * @param stage  how much of the epoch's beginning is behind it; 4: all, it takes locks
     * @param holds  whether its programs have locks, or ask for some
     * @param silent nodes that it waits for and has heard nothing from since its last look
     */
    record Present(int round, int stage, boolean holds, List<NodeId> silent) implements GroupMessage {
        public Present {
            silent = silent == null ? List.of() : List.copyOf(silent);
        }
    }
}
