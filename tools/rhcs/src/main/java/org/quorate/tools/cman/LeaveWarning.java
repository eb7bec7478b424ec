package org.quorate.tools.cman;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Question;
import org.quorate.prediction.Scenario;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The warning that {@code cman_tool leave} prints if the other members would lose quorum. */
public final class LeaveWarning {
    private LeaveWarning() {}

    /** The line, if there is one. Nothing keeps the node from leaving. */
    public static Optional<String> of(Paths paths) {
        try (var cman = CmanClient.connect(paths, "cman_tool")) {
            var status = cman.status();
            if (!mayHarm(status)) {
                return Optional.empty();
            }
            var scenario = new Scenario(List.of(status.nodeName()), false, true);
            return of(PredictorProcess.beforeAction(paths)
                    .ask(new Question(List.of(scenario), new byte[0], false, true)).predictions().getFirst());
        } catch (IOException | RefusedException unknown) {
            return Optional.empty();
        }
    }

    /** Every shutdown comes here, so the prediction is made only if others run services and votes are short. */
    private static boolean mayHarm(CmanReply.Status status) {
        var epoch = status.present();
        var others = epoch.members().stream().filter(member -> member.id().number() != status.nodeId()).toList();
        return epoch.quorate() && others.stream().anyMatch(member -> member.isIn(Keepers.OWNER))
                && others.stream().mapToInt(Member::votes).sum() < epoch.quorum() && !mayElect(status, others);
    }

    /** This node's qdiskd stops first. If it was the master, the disk has no votes until the others elect one. */
    private static boolean mayElect(CmanReply.Status status, List<Member> others) {
        return status.deviceVotes() == 0
                && others.stream().anyMatch(member -> member.isIn(CmanRequest.LeaseDevice.GROUP));
    }

    private static Optional<String> of(Prediction prediction) {
        var votes = prediction.votes();
        return votes.quorate() ? Optional.empty() : Optional.of("Warning: without this node, the cluster loses quorum"
                + " and stops all services: " + votes.present() + " votes remain, " + votes.needed() + " are needed."
                + " 'cman_tool leave remove' takes this node's votes away instead.");
    }
}
