package org.quorate.tools.ccs;

import java.io.IOException;
import java.util.Optional;
import org.quorate.change.ClusterChange;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.system.Paths;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;

/** The running cluster that a change applies to, as cmand reports it. */
final class RunningCluster {
    private RunningCluster() {}

    /** The change of what runs, without its votes; nothing where no cmand answers or a file cannot be read. */
    static Optional<ClusterChange> change(Paths paths, byte[] current, byte[] next) {
        var now = ClusterConfig.read(current).config();
        var then = ClusterConfig.read(next).config();
        try (var cman = CmanClient.connect(paths, "ccs_tool")) {
            var epoch = cman.status().present();
            return now.isPresent() && then.isPresent()
                    ? Optional.of(new ClusterChange(epoch, now.get(), then.get(), Optional.empty()))
                    : Optional.empty();
        } catch (IOException | RefusedException away) {
            return Optional.empty();
        }
    }

    /** What to do where an update is refused since there is no quorum; empty for another refusal. */
    static String remedy(Paths paths, Refused refused) {
        if (!refused.code().equals("EPERM")) {
            return "";
        }
        try (var cman = CmanClient.connect(paths, "ccs_tool")) {
            var epoch = cman.status().present();
            if (epoch.quorate()) {
                return "";
            }
            return "\n" + epoch.votes() + " votes are present, " + epoch.quorum() + " are needed: restore the links "
                    + "to the absent nodes and let them rejoin, or, if you are sure that they are off, run "
                    + "'cman_tool expected -e " + Math.max(1, epoch.votes()) + "' and repeat this command.";
        } catch (IOException | RefusedException away) {
            return "\ncman is not running on this node. Start it, or stop ccsd on all nodes, copy the file to each "
                    + "and start ccsd again.";
        }
    }
}
