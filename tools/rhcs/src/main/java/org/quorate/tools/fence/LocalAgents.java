package org.quorate.tools.fence;

import java.io.IOException;
import org.quorate.config.ClusterConfig;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;
import org.quorate.system.SystemLog;
import org.quorate.tools.ccs.query.InForce;

/**
 * The environment of a command that runs fence agents itself.
 *
 * @param program   its name
 * @param catalogue where it finds agents
 */
public record LocalAgents(String program, Paths paths, AgentCatalogue catalogue) {
    /** For a command that has just been started. */
    public static LocalAgents begin(String program) {
        // Before anything can log: the default would write debug messages between the results.
        System.setProperty("logback.configurationFile", "org/quorate/tools/logback.xml");
        var paths = Paths.ofSystem();
        SystemLog.open(program, SystemLog.facility("daemon"));
        return new LocalAgents(program, paths, AgentCatalogue.of(paths));
    }

    /**
     * What is in force, or what stands on the disk: nodes must be cut off also while ccsd is down.
     *
     * @throws IOException with what is wrong, when neither is of use
     */
    public ClusterConfig configuration() throws IOException {
        return InForce.read(paths, program);
    }
}
