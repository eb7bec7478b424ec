package org.quorate.systemtest.ordinary;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs of the {@link CarelessAdministrator} on nodes that differ. Each prints the options that repeat it. */
@Tag("installed")
@Tag("nightly")
@Tag("part-careless")
class CarelessStormTest extends OnSloppyNodes {
    CarelessStormTest() {
        super("careless-storm");
    }

    @Test
    void noCommandAddsAnOwnerOrBeliesItsPreview() throws IOException {
        stormWithFreshSeed();
    }
}
