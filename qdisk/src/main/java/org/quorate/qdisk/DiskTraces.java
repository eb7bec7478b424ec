package org.quorate.qdisk;

import java.util.List;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Trace;
import org.quorate.event.store.EventRecorder;
import org.quorate.event.store.LastWords;
import org.quorate.system.Paths;

/** Records what qdiskd knows about the loss of a node, for {@code quorate node why}. The core's thread uses it. */
final class DiskTraces {
    private final Paths paths;
    private final EventRecorder recorder;
    /** Whether a failure of the disk has been recorded, and not its end. */
    private boolean failing;

    DiskTraces(Paths paths) {
        this.paths = paths;
        recorder = new EventRecorder(paths);
    }

    /** Takes the state of this node's I/O after an event. */
    void follow(boolean nowFailing) {
        if (nowFailing != failing) {
            failing = nowFailing;
            recorder.record(new Noticed(Trace.QUORUM_DISK_FAILED, 0, failing, List.of(), ""));
        }
    }

    /** This node asks for the removal of a member that it has evicted. */
    void evicted(String node) {
        recorder.record(new NodeSuspected(node, NodeSuspected.Sign.EVICTED, 0, ""));
    }

    /** This node is about to reset itself. */
    void resets(String why) {
        new LastWords(paths).leave(failing ? Trace.RESET_FOR_DISK : Trace.RESET, why);
    }
}
