package org.quorate.ccsd;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.system.Paths;
import org.quorate.votes.PredictionVotes;
import org.quorate.votes.QuorumModel;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** The count of the members by the votes of a new cluster.conf, from cmand's records and its own rules. */
record NextQuorum(Paths paths) {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** Empty if cmand does not tell. That is safe: it keeps the old votes rather than lose quorum by new ones. */
    Optional<PredictionVotes> by(ClusterConfig now, ClusterConfig next) {
        return ServiceLoader.load(QuorumModel.class).findFirst().flatMap(model -> {
            try (var cman = FrameClient.local(paths.socket("cmand"), CmanProtocol.LOCAL, Hello.of("ccsd"),
                    FrameClient.Listener.none(), LIMIT)) {
                var status = cman.ask(new CmanRequest.StatusQuery(), LIMIT);
                return model.running(now, status, cman.ask(new CmanRequest.NodesQuery(), LIMIT).records())
                        .proposed(next);
            } catch (IOException | RefusedException away) {
                return Optional.empty();
            }
        });
    }
}
