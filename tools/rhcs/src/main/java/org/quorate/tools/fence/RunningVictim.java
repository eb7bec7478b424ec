package org.quorate.tools.fence;

import java.io.IOException;
import org.quorate.fencing.Disproof;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The evidence of this node's fenced that a victim's old cmand still answers. */
public record RunningVictim(Paths paths, String program, String node) implements Disproof.Witness {
    /** False also where no fenced can tell. */
    @Override
    public boolean stillRuns() {
        try {
            return fenced().ask(new FenceRequest.VictimQuery(node))
                    .filter(new FenceReply.VictimRuns(true)::equals).isPresent();
        } catch (IOException | RefusedException absent) {
            return false;
        }
    }

    /** Has fenced ignore the evidence, for the node's present failure. */
    public void overrule() throws IOException, RefusedException {
        fenced().ask(new FenceRequest.IgnoreAnswers(node));
    }

    private LocalDaemon<FenceReply> fenced() {
        return new LocalDaemon<>(paths.socket("fenced"), FenceProtocol.LOCAL, program);
    }
}
