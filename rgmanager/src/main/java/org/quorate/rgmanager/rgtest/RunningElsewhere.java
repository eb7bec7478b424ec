package org.quorate.rgmanager.rgtest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The rule against a start by hand of what the cluster runs on another node. */
final class RunningElsewhere {
    private static final String PROGRAM = "rg_test";

    private RunningElsewhere() {}

    /** Why the resources of these services must not start here; empty also where no cluster answers. */
    static Optional<String> objection(Paths paths, List<String> services) {
        try (var rgmanager = RgClient.connect(paths, PROGRAM); var cman = CmanClient.connect(paths, PROGRAM)) {
            return objection(rgmanager.agreedServices(), cman.status().nodeId(), services);
        } catch (IOException | RefusedException noCluster) {
            return Optional.empty();
        }
    }

    /** A frozen service is in the administrator's hands. */
    private static Optional<String> objection(List<ServiceRecord> records, int self, List<String> services) {
        return records.stream().filter(one -> services.contains(one.name().text()))
                .filter(one -> one.holder() != 0 && one.holder() != self && !one.frozen()).findFirst()
                .map(one -> one.name() + " may be running on node " + one.holder() + ", and would run twice; first"
                        + " disable it with 'clusvcadm -d " + one.name() + "'");
    }
}
