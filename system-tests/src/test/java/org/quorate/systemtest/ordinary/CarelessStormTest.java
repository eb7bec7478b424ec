package org.quorate.systemtest.ordinary;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Share;

/** Runs of the {@link CarelessAdministrator} on nodes that differ. Each prints the options that repeat it. */
@Tag("installed")
@Tag("part-careless")
class CarelessStormTest extends OnDifferingNodes {
    CarelessStormTest() {
        super("careless-storm");
    }

    /** This seed mounts a disk for a repair, restarts a namesake, names a node's address and drains a node. */
    @Test
    void holdsForAFewCommands() throws IOException {
        new CarelessAdministrator(cluster, differences, workloads, 2088586, false).storm(6);
    }

    @Test
    @Tag("nightly")
    void noCommandAddsAnOwnerOrBeliesItsPreview() throws IOException {
        long seed = Long.getLong("quorate.seed", System.currentTimeMillis());
        new CarelessAdministrator(cluster, differences, workloads, seed, true)
                .storm(Integer.getInteger("quorate.commands", 200 / Share.ofThisRun().count()));
    }
}
