package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.config.AccessGuard;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * The confirmations that a node gets from its disks. They confirm it while they have its key, or while its port of a
 * switch is open, so another node ends this lease by fencing it.
 *
 * <p>A node of a pair takes them in place of those of a silent peer. A node that has taken over with a minority
 * needs them besides the votes, because the absent nodes may boot and fence it.
 *
 * <p>The key may also have been removed just before this node met the others again. So it is in doubt after a time
 * without quorum or as a victim, and in a pair after each change of the members, until the disks have confirmed it.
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
    /** When the latest doubt about the key arose; empty if none has. */
    private Optional<Moment> changed = Optional.empty();
    /** Whether the present epoch has a record. Without one, other nodes may be fencing this one. */
    private boolean hadRecord;
    /** Whether this node has been in a takeover since the members of its record were a majority of cluster.conf. */
    private boolean tookOver;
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

    void epochInstalled(Agreement agreement, Moment now) {
        var epoch = me.epoch();
        boolean doubt = me.settings().storage().decidesRace() ? !epoch.joined().isEmpty() || !epoch.left().isEmpty()
                : !me.settings().storage().own().isEmpty()
                        && (agreement.hadVictim(me.self().name()) || !hadRecord && agreement.record().isPresent());
        hadRecord = agreement.record().isPresent();
        changed = doubt ? Optional.of(now) : changed;
        tookOver = epoch.takeover().underWay()
                || tookOver && (agreement.record().isEmpty() || !isMajorityOfFile(epoch.names(), false));
    }

    /**
     * Whether the confirmations of these nodes need that of the disks besides. All other nodes may be starting a
     * cluster unless one of them is among these, and they would not know of a takeover.
     */
    boolean isNeededBeside(List<NodeName> confirming, boolean withDisk) {
        return guardsTakeover() && !isMajorityOfFile(confirming, withDisk);
    }

    /** Whether the installed record may stem from a takeover of which absent nodes have not heard. */
    boolean guardsTakeover() {
        return guard().isPresent() && me.voting().installed()
                .filter(record -> tookOver || !record.notes().excluded().isEmpty()).isPresent();
    }

    private boolean isMajorityOfFile(List<NodeName> nodes, boolean withDisk) {
        return me.settings().forVoting().isMajority(nodes, withDisk);
    }

    /**
     * Whether the key may be gone. A node unfences itself before it takes state, and the peer's agent may need a moment
     * to end, so only a later question counts.
     */
    boolean isInDoubt(Duration lease) {
        return me.groups().stateful() && !me.settings().storage().own().isEmpty()
                && changed.filter(last -> !isConfirmedAfter(last.plus(lease.dividedBy(QUESTIONS)))).isPresent();
    }

    boolean wasAskedInDoubt() {
        return askedInDoubt;
    }

    /** Asks the disks, unless they were asked lately. */
    List<MembershipEffect> renew(Duration lease, Moment now) {
        var pause = (confirmed.equals(asked) && !isInDoubt(lease) ? span(lease) : lease).dividedBy(QUESTIONS);
        if (asking || asked.filter(last -> now.isBefore(last.plus(pause))).isPresent()) {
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
        return confirmed.filter(last -> now.isBefore(last.plus(span(lease)))).isPresent();
    }

    /** How long a confirmation counts. */
    private Duration span(Duration lease) {
        return guard().map(guard -> guard.lease(lease)).orElse(lease);
    }

    private Optional<AccessGuard> guard() {
        return me.settings().storage().guardOf(me.self().name());
    }

    /** Whether the disks have confirmed a question that was asked after this moment. */
    boolean isConfirmedAfter(Moment moment) {
        return confirmed.filter(moment::isBefore).isPresent();
    }
}
