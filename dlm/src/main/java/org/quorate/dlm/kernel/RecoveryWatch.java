package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.Optional;
import org.quorate.dlm.kernel.KernelEvent.RecoveryStage;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** The progress of the kernel's recovery in one lockspace, which follows each start. The kernel only tells if asked. */
final class RecoveryWatch {
    /** Kernels that reach each other do so in milliseconds. The roll call takes several rounds more. */
    private static final Duration CONNECTING_LIMIT = Duration.ofSeconds(5);
    /** A replay takes seconds. One never begins on a node that was mounted before the journal was added. */
    private static final Duration REPLAY_LIMIT = Duration.ofSeconds(60);

    private final String lockspace;
    private final ControllerContext context;
    /** The moment of the latest start. */
    private Moment started = Moment.START;
    /** Empty while the lockspace is stopped, and until the first reading after a start. */
    private Optional<KernelEvent.RecoveryRead> reading = Optional.empty();
    /** Whether the lockspace runs, and its recovery is not known to be over. */
    private boolean underWay;
    /** When the latest readings began to say that GFS2 waits for a replay; empty unless they still do. */
    private Optional<Moment> replaying = Optional.empty();
    /** Whether a reading has been ordered and has not come. */
    private boolean asked;
    /** The number of starts so far, which tells the readings of the latest from earlier ones. */
    private long starts;

    RecoveryWatch(String lockspace, ControllerContext context) {
        this.lockspace = lockspace;
        this.context = context;
    }

    void started() {
        started = context.now();
        starts++;
        underWay = true;
    }

    void stopped() {
        underWay = false;
        reading = Optional.empty();
        replaying = Optional.empty();
    }

    void look() {
        if (freezesFiles() && !asked) {
            asked = true;
            context.add(new KernelEffect.ReadRecovery(lockspace, starts));
        }
    }

    void read(KernelEvent.RecoveryRead read) {
        asked = false;
        if (freezesFiles() && read.start() == starts) {
            reading = Optional.of(read);
            underWay = read.stage().compareTo(RecoveryStage.REPLAYING) < 0;
            replaying = replaying.or(() -> Optional.of(context.now()))
                    .filter(_ -> read.stage() == RecoveryStage.REPLAYING);
        }
    }

    /** Whether the kernel rebuilds its locks. A replay does not count, because it may need a node that has to join. */
    boolean isUnderWay() {
        return underWay;
    }

    boolean freezesFiles() {
        return underWay || replaying.isPresent();
    }

    boolean isReplayOverdue() {
        return replaying.filter(since -> since.plus(REPLAY_LIMIT).isBefore(context.now())).isPresent();
    }

    /** The other node that the kernel waits for, if it is known. */
    Optional<NodeId> awaited() {
        return reading.filter(read -> underWay && read.awaited() > 0).map(read -> new NodeId(read.awaited()))
                .filter(node -> !node.equals(context.self()) && context.epoch().has(node));
    }

    /** The node whose kernel has not answered at all since the start, if that is long ago. */
    Optional<NodeId> unreachable() {
        return awaited().filter(_ -> reading.orElseThrow().stage() == RecoveryStage.CONNECTING
                && started.plus(CONNECTING_LIMIT).isBefore(context.now()));
    }
}
