package org.quorate.tools.fence;

import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;

/** The warning before a person confirms that a node is off, in a cluster that uses the kernel's lock manager. */
public final class FileSystemRisk {
    private FileSystemRisk() {}

    /** Empty in other clusters. A mount can outlast its entry in cluster.conf, so a running controller counts too. */
    public static Optional<String> of(Paths paths, Optional<ClusterConfig> config, String node) {
        boolean used = config.filter(file -> KernelLocking.of(file).wanted()).isPresent()
                || KernelStatusFile.read(paths).isPresent();
        return Optional.of("a false confirmation destroys the file systems on GFS2 and shared LVM, because " + node
                + " could go on writing while the other nodes take over its locks").filter(_ -> used);
    }
}
