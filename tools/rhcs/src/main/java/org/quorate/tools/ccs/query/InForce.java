package org.quorate.tools.ccs.query;

import java.io.IOException;
import org.quorate.config.ClusterConfig;
import org.quorate.daemon.ConfigInForce;
import org.quorate.system.Paths;

/** The configuration that a command goes by. */
public final class InForce {
    private InForce() {}

    /**
     * What is in force, or where no ccsd answers what stands on the disk.
     *
     * @param program who asks
     * @throws IOException with what is wrong, when neither is of use
     */
    public static ClusterConfig read(Paths paths, String program) throws IOException {
        var reading = ClusterConfig.read(new ConfigInForce(paths, program, _ -> { }).document());
        return reading.config().orElseThrow(
                () -> new IOException(reading.errors().getFirst().line(paths.clusterConf().toString())));
    }
}
