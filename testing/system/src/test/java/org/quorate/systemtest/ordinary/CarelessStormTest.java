package org.quorate.systemtest.ordinary;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs of the {@link CarelessAdministrator} on nodes that differ. Each prints the options that repeat it. */
@Tag("installed")
@Tag("part-careless")
class CarelessStormTest extends OnSloppyNodes {
    CarelessStormTest() {
        super("careless-storm");
    }

    /**
     * This seed mounts a disk for a repair, restarts a namesake, names a node's address, drains a node, and has a
     * program adopted.
     */
    @Test
    void holdsForAFewCommands() throws IOException {
        new CarelessAdministrator(cluster, differences, workloads, 11495818, false).storm(6);
    }

    @Test
    @Tag("nightly")
    void noCommandAddsAnOwnerOrBeliesItsPreview() throws IOException {
        stormWithFreshSeed();
    }
}
