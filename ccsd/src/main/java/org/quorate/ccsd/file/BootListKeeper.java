package org.quorate.ccsd.file;

import java.io.IOException;
import java.time.Duration;
import org.quorate.agents.BootList;
import org.quorate.config.ClusterConfig;
import org.quorate.essential.EssentialsLookup;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's {@link BootList} in step with the configuration in force. */
public record BootListKeeper(Paths paths, String node) {
    private static final Logger LOG = LoggerFactory.getLogger(BootListKeeper.class);

    /** Writes to the disk, so the core's thread must not call it. */
    public void follow(ClusterConfig config) {
        try {
            // The list has no addresses, so no name is looked up.
            BootList.of(config, node, EssentialsLookup.ofNode(node, Duration.ZERO)).store(paths);
        } catch (IOException failed) {
            LOG.warn("cannot write {}, so a part of a service may start at the next boot: {}", BootList.file(paths),
                    ConfigStore.why(failed));
        }
    }
}
