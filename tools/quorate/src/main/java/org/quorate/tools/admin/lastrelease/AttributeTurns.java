package org.quorate.tools.admin.lastrelease;

import java.io.IOException;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStore;

/** A node's turns as two of its attributes, which {@code walk serve} polls there. They end with its membership. */
public record AttributeTurns(WalkStore.Values values, String node) {
    /** The cluster's view of the node. */
    public interface Presence {
        /** Whether it is a member now. */
        boolean isMember() throws IOException;
    }

    /** The node's latest line, which may be about another turn. */
    public String ask(Turn turn, Presence presence) throws IOException {
        if (turn.mode() == Turn.Mode.BEGIN || turn.mode() == Turn.Mode.AWAIT
                && !values.read(node, WalkProcesses.TURN).equals(turn.words()) && presence.isMember()) {
            values.write(node, WalkProcesses.TURN, turn.words());
        }
        return values.read(node, WalkProcesses.ANSWER);
    }
}
