package org.quorate.qdisk.core;

import java.util.Optional;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.time.Moment;

/** An action for the shell to carry out: each once, in the order given. */
public sealed interface QdiskEffect {
    /** Writes the block, if any, with this record area, and only then reads all. At most one cycle is under way. */
    record RunCycle(Optional<StatusBlock> write, RecordArea area) implements QdiskEffect {}

    /** Runs a heuristic once. */
    record RunHeuristic(int index, QuorumDiskConfig.Heuristic heuristic) implements QdiskEffect {}

    /** Sends a lease to cmand, and reports its acceptance under this number. */
    record Lease(long number, CmanRequest.LeaseDevice request) implements QdiskEffect {}

    /** Sends a request to cmand whose answer does not matter. */
    record AskCman(CmanRequest request) implements QdiskEffect {}

    /** Delivers an event later. */
    record WakeAt(Moment when, QdiskEvent event) implements QdiskEffect {}

    /** Logs a decision. */
    record Log(String line) implements QdiskEffect {}

    /** Logs a failure. */
    record Warn(String line) implements QdiskEffect {}

    /** Reboots this node at once. The core has stopped. */
    record Reboot(String why) implements QdiskEffect {}

    /** Ends the daemon with a failure and without another write. The core has stopped. */
    record Exit(String why, boolean leaveCluster) implements QdiskEffect {}

    /** Reports that the last cycle of a clean stop has ended. */
    record Stopped() implements QdiskEffect {}
}
