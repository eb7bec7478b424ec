package org.quorate.systemtest.ordinary;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Share;

/** Runs of the {@link CarelessAdministrator}. Each prints the options that repeat it. */
@Tag("installed")
class CarelessStormTest extends OneCluster {
    CarelessStormTest() {
        super(Layout.THREE, "careless-storm");
    }

    @Test
    void holdsForAFewCommands(@TempDir Path folder) throws Exception {
        CarelessAdministrator.storm(cluster, folder, 189, 6, false);
    }

    @Test
    @Tag("nightly")
    @Tag("storm")
    void noCommandAddsAnOwnerOrBeliesItsPreview(@TempDir Path folder) throws Exception {
        CarelessAdministrator.storm(cluster, folder, Long.getLong("quorate.seed", System.currentTimeMillis()),
                Integer.getInteger("quorate.commands", 200 / Share.ofThisRun().count()), true);
    }
}
