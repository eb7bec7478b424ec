package org.quorate.tools.admin.node;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.cli.ShortList;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.tools.admin.change.Names;

/** The cluster.conf of another node that a start of the whole cluster takes in place of this node's. */
record NewerFile(String node, ClusterConfig config) {
    /** The one with the highest version, if that is above this node's. */
    static Optional<NewerFile> among(SortedMap<String, byte[]> files, ClusterConfig own) {
        return files.entrySet().stream().flatMap(file -> of(file).stream())
                .filter(file -> file.config().version() > own.version())
                .max(Comparator.comparingInt(file -> file.config().version()));
    }

    private static Optional<NewerFile> of(Map.Entry<String, byte[]> file) {
        return ClusterFile.parse(file.getValue()).root()
                .map(root -> new NewerFile(file.getKey(), ClusterConfig.despiteErrors(root)));
    }

    /** Why a prediction from this node's file would be wrong. */
    String inPlaceOf(ClusterConfig own) {
        var removed = new Names(own.root()).servicesMissingFrom(new Names(config.root()));
        return node + " has version " + config.version() + " of cluster.conf, which replaces this node's "
                + own.version() + (removed.isEmpty() ? "" : ", and lacks " + ShortList.ofServices(removed));
    }
}
