package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.time.Moment;

/**
 * The confirmations that a node of a pair gets from its disks, in place of those of a silent peer. The disks confirm
 * it while they have its key, so the peer ends this lease by fencing it.
 *
 * <p>The peer may also have removed the key just before the two met again. So the key is in doubt after each change of
 * the members, until the disks have confirmed it.
 */
public final class AccessLease {
    /** Questions in one lease. The first is asked when the peer has been silent for one such part. */
    static final int QUESTIONS = 4;

    private final LocalMember me;
    /** When the latest question was asked; empty before the first. */
    private Optional<Moment> asked = Optional.empty();
    /** Whether that question is still open; there is at most one. */
    private boolean asking;
    /** When the latest question was asked that the disks have confirmed; never later than {@link #asked}. */
    private Optional<Moment> confirmed = Optional.empty();
    /** When the members last changed; empty if they have not, or the disks did not decide then. */
    private Optional<Moment> changed = Optional.empty();
    /** Whether the latest question was asked to settle a doubt. */
    private boolean askedInDoubt;

    public AccessLease(LocalMember me) {
        this.me = me;
    }

    /** Whether the disks may stand in for a majority of this record: the others can then leave it only by a race. */
    boolean countsFor(VotingRecord record) {
        var others = record.votes().nodes().keySet().stream().map(NodeName::new)
                .filter(name -> !name.equals(me.self().name())).toList();
        return me.settings().storage().decidesRace() && !record.votes().isMajority(others, true);
    }

    void membersChanged(Moment now) {
        changed = Optional.of(now).filter(_ -> me.settings().storage().decidesRace());
    }

    /**
     * Whether the key may be gone. A node unfences itself before it takes state, and the peer's agent may need a moment
     * to end, so only a later question counts.
     */
    boolean isInDoubt(Duration lease) {
        return me.groups().stateful()
                && changed.filter(last -> !isConfirmedAfter(last.plus(lease.dividedBy(QUESTIONS)))).isPresent();
    }

    boolean wasAskedInDoubt() {
        return askedInDoubt;
    }

    /** Asks the disks, unless they were asked lately. */
    List<MembershipEffect> renew(Duration lease, Moment now) {
        if (asking || asked.filter(last -> now.isBefore(last.plus(lease.dividedBy(QUESTIONS)))).isPresent()) {
            return List.of();
        }
        asking = true;
        askedInDoubt = isInDoubt(lease);
        asked = Optional.of(now);
        return List.of(new MembershipEffect.AskAccess(me.settings().storage().own()));
    }

    /** An answer counts from its question. */
    void answered(boolean hasAccess) {
        asking = false;
        confirmed = hasAccess ? asked : confirmed;
    }

    boolean holds(Duration lease, Moment now) {
        return confirmed.filter(last -> now.isBefore(last.plus(lease))).isPresent();
    }

    /** Whether the disks have confirmed a question that was asked after this moment. */
    boolean isConfirmedAfter(Moment moment) {
        return confirmed.filter(moment::isBefore).isPresent();
    }
}
