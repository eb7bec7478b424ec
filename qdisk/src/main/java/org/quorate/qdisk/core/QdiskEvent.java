package org.quorate.qdisk.core;

import java.util.List;
import java.util.SortedMap;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.NodeId;

/** An event for {@link QuorumDisk}. */
public sealed interface QdiskEvent {
    /** An interval has passed. The shell sends the first one; the core asks for the rest. */
    record IntervalPassed() implements QdiskEvent {}

    /**
     * A cycle has ended with a read.
     *
     * @param blocks the newest valid copy of each block; a block without one is missing
     * @param areas  all valid copies of each block's record area, which can outlast the rest of the block
     */
    record DiskRead(SortedMap<NodeId, StatusBlock> blocks, SortedMap<NodeId, List<RecordArea>> areas)
            implements QdiskEvent {}

    /** A cycle has ended with an error. */
    record DiskFailed(String why) implements QdiskEvent {}

    /** It is time to run the heuristic at this position in cluster.conf. */
    record HeuristicDue(int index) implements QdiskEvent {}

    /** A heuristic has ended; {@code outcome} says how, for the log. */
    record HeuristicEnded(int index, boolean success, String outcome) implements QdiskEvent {}

    /** cmand has a new epoch, has lost contact with a member, or has other voting records to store. */
    record PartitionChanged(CmanReply.Partition partition) implements QdiskEvent {}

    /** So many services run on this node now. */
    record ServicesCounted(int running) implements QdiskEvent {}

    /** The interfaces were looked at: whether any of them has a carrier. */
    record CarrierSeen(boolean any) implements QdiskEvent {}

    /** cmand has accepted the {@link QdiskEffect.Lease} of this number. */
    record LeaseAccepted(long number) implements QdiskEvent {}

    /** cluster.conf was read again. */
    record Reconfigured(QuorumDiskConfig config, List<NodeConfig> nodes) implements QdiskEvent {}

    /** The daemon is to stop. */
    record StopRequested() implements QdiskEvent {}

    /** cmand has ended, and its lease with it. The daemon stops. */
    record CmanLost() implements QdiskEvent {}
}
