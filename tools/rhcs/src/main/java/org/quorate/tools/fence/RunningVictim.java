package org.quorate.tools.fence;

import java.io.IOException;
import org.quorate.fencing.Disproof;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;

/** The evidence of this node's fenced that a victim's old cmand still answers. */
public record RunningVictim(Paths paths, String program, String node) implements Disproof.Witness {
    /** False also where no fenced can tell. */
    @Override
    public boolean stillRuns() {
        try {
            return fenced().ask(new InternalRequest.VictimQuery(node))
                    .filter(new InternalReply.VictimRuns(true)::equals).isPresent();
        } catch (IOException | RefusedException absent) {
            return false;
        }
    }

    /** Has fenced ignore the evidence, for the node's present failure. */
    public void overrule() throws IOException, RefusedException {
        fenced().ask(new InternalRequest.IgnoreAnswers(node));
    }

    private InternalClient fenced() {
        return new InternalClient(paths.socket("fenced"), program);
    }
}
