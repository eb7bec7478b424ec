package org.quorate.systemtest.ordinary;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The long run of the {@link CarelessAdministrator}. It has a fresh seed, and prints the options that repeat it. */
@Tag("installed")
@Tag("nightly")
@Tag("storm")
class CarelessStormTest extends OneCluster {
    CarelessStormTest() {
        super(Layout.THREE, "careless-storm");
    }

    @Test
    void noCommandAddsAnOwnerOrBeliesItsPreview(@TempDir Path folder) throws Exception {
        CarelessAdministrator.storm(cluster, folder, Long.getLong("quorate.seed", System.currentTimeMillis()),
                Integer.getInteger("quorate.commands", 200), true);
    }
}
