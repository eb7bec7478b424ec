package org.quorate.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.qdisk.disk.SharedDisk;

/** Writes the heartbeats of nodes 2 to 16, so that one real qdiskd has a full disk to judge. */
public final class DiskHeartbeats {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private DiskHeartbeats() {}

    /** Takes the device and the cluster's name; runs until it is killed. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (var disk = SharedDisk.open(Path.of(args[0]), args[1])) {
            for (long counter = 1; true; counter++) {
                for (var node : NodeSet.ALL.ids().subList(1, QuorumDiskConfig.MAX_NODES)) {
                    var alone = new NetworkView(1, NodeSet.of(List.of(node)), NodeSet.EMPTY,
                            QuorumDiskConfig.MAX_NODES);
                    disk.cycle(Optional.of(new StatusBlock(node, 1, counter, TIMEOUT, DiskState.RUNNING, false, 1, 1,
                            alone, NodeSet.EMPTY, new TreeMap<>())), RecordArea.EMPTY);
                }
                Thread.sleep(INTERVAL);
            }
        }
    }
}
