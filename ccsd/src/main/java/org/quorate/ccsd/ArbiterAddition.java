package org.quorate.ccsd;

import java.io.IOException;
import java.util.List;
import org.quorate.api.cman.CmanClient;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The check of an update that adds an arbiter. Release 0.2.0 accepts such a file, but expects too few votes by it. */
record ArbiterAddition(Paths paths) implements UpdateCheck {
    @Override
    public List<String> dangers(ClusterConfig now, ClusterConfig next) {
        if (hasArbiter(now) || !hasArbiter(next)) {
            return List.of();
        }
        try (var cman = CmanClient.connect(paths, "ccsd")) {
            return !cman.status().formerRules() ? List.of()
                    : List.of("a member runs 0.2.0, which does not count an arbiter's votes; upgrade all nodes first");
        } catch (IOException | RefusedException noCluster) {
            return List.of();
        }
    }

    private static boolean hasArbiter(ClusterConfig config) {
        return QuorumDiskConfig.of(config).flatMap(QuorumDiskConfig::arbiter).isPresent();
    }
}
