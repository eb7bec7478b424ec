package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/**
 * The time that a partition gets to fence the nodes that it has beaten. If those still write to the disk when it is
 * over, they get the votes and a turn of their own. Time counts, not failures, as fenced may hang or be absent.
 */
final class FencingTurns {
    /** Turns grow, so that a slow device is not interrupted for ever. */
    private static final int MOST_DOUBLINGS = 4;

    /** The number of this node's last failed turn; 0 once it is quorate with nobody waiting for a turn. */
    private int failed;
    /** The start of the present turn; present only while this node is master and its victims could take over. */
    private Optional<Moment> began = Optional.empty();

    /** Begins, ends or forgets a turn. {@link Election} gives the votes up once a failed one is published. */
    void follow(Epoch epoch, boolean master, QuorumDiskConfig.Fencing fencing, Arbitration arbitration, Moment now,
            List<QdiskEffect> effects) {
        var victims = NodeSet.of(epoch.victims().stream().map(Victim::id).toList());
        boolean contested = arbitration.contenders().anyMatch(other -> victims.has(other.node()));
        failed = epoch.quorate() && !contested ? 0 : failed;
        began = master && epoch.quorate() && contested ? began.or(() -> Optional.of(now)) : Optional.empty();
        if (began.isEmpty() || fencing.turn().isEmpty()) {
            return;
        }
        var limit = fencing.turn().get().multipliedBy(1L << Math.min(Math.ceilDiv(failed, 2), MOST_DOUBLINGS))
                .plus(epoch.takeover().kind() == Takeover.Kind.STARTUP ? fencing.atStart() : Duration.ZERO);
        if (!now.isBefore(began.get().plus(limit))) {
            failed = arbitration.lastFailedTurn() + 1;
            began = Optional.empty();
            effects.add(new QdiskEffect.Warn("Nodes " + victims + " are not fenced after " + limit.toSeconds()
                    + " s, and still write to the quorum disk: they get its votes; see fenced.log"));
        }
    }

    int failed() {
        return failed;
    }
}
