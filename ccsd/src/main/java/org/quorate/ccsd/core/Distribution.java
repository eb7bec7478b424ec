package org.quorate.ccsd.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ccsd.core.CcsdEffect.Broadcast;
import org.quorate.ccsd.core.CcsdEffect.Save;
import org.quorate.ccsd.core.CcsdEffect.TellChanged;
import org.quorate.ccsd.core.CcsdEffect.Trouble;
import org.quorate.ccsd.core.CcsdEffect.WakeAt;
import org.quorate.ccsd.core.CcsdEvent.Activated;
import org.quorate.ccsd.core.CcsdEvent.ClaimOverdue;
import org.quorate.ccsd.core.CcsdEvent.CmanLost;
import org.quorate.ccsd.core.CcsdEvent.DryRunAsked;
import org.quorate.ccsd.core.CcsdEvent.EpochInstalled;
import org.quorate.ccsd.core.CcsdEvent.FetchDue;
import org.quorate.ccsd.core.CcsdEvent.FetchFailed;
import org.quorate.ccsd.core.CcsdEvent.Fetched;
import org.quorate.ccsd.core.CcsdEvent.NodeFenced;
import org.quorate.ccsd.core.CcsdEvent.Offered;
import org.quorate.ccsd.core.CcsdEvent.PeerStaged;
import org.quorate.ccsd.core.CcsdEvent.SaveDue;
import org.quorate.ccsd.core.CcsdEvent.StageAsked;
import org.quorate.ccsd.core.CcsdEvent.Stored;
import org.quorate.ccsd.core.CcsdEvent.Told;
import org.quorate.ccsd.core.CcsdEvent.Tried;
import org.quorate.ccsd.core.CcsdEvent.UpdateAsked;
import org.quorate.ccsd.core.CcsdEvent.UpdateOverdue;
import org.quorate.ccsd.core.GroupMessage.Announce;
import org.quorate.ccsd.core.GroupMessage.Begin;
import org.quorate.ccsd.core.GroupMessage.Commit;
import org.quorate.ccsd.core.GroupMessage.Drop;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** Brings a newer configuration to all members or to none, and to those who missed it later. */
public final class Distribution {
    /** cman's group of all ccsds. */
    public static final String GROUP = "ccs";

    /** Who asks for an update is answered within this time, whatever a member does. */
    public static final Duration UPDATE_LIMIT = Duration.ofSeconds(30);

    /** Longer than {@link #UPDATE_LIMIT}: only a node that hangs has not given its update up by then. */
    private static final Duration CLAIM_LIMIT = Duration.ofSeconds(40);
    private static final Duration SAVE_RETRY = Duration.ofSeconds(5);

    private final LocalState local;
    private final UpdateStaging staging;
    private final UpdateInitiator initiator;
    private final CatchUp catchUp;
    /** The configuration that subscribers know of; lags behind the active one until its write has ended. */
    private Candidate told;

    /**
     * A core that has nothing but its own files yet.
     *
     * @param active      what is in force on this node
     * @param basis       what that rests on
     * @param interrupted what an update staged here that was interrupted
     */
    public Distribution(NodeId self, Candidate active, Basis basis, Optional<Candidate> interrupted) {
        local = new LocalState(self, active, basis, interrupted);
        staging = new UpdateStaging(local);
        initiator = new UpdateInitiator(local, staging);
        catchUp = new CatchUp(local);
        told = active;
    }

    /** What is in force on this node. */
    public Candidate active() {
        return local.active();
    }

    /** What that rests on. */
    public Basis basis() {
        return local.basis();
    }

    /** Whether this node and those that it hears may decide what the cluster has in force. */
    public boolean mayDecide() {
        return local.mayDecide();
    }

    /** What a quorate cluster agreed on when this node last was in one. */
    public Optional<Candidate> agreed() {
        return local.agreed();
    }

    /** An update that was interrupted, and may be in force on a node that is away. */
    public Optional<Candidate> interrupted() {
        return local.interrupted();
    }

    /** Why what is in force is not on the disk; empty when it is. */
    public String trouble() {
        return local.trouble();
    }

    /** The present epoch. */
    public Epoch epoch() {
        return local.epoch();
    }

    /** The version that a member has said that it has in force; -1 as long as it has not. */
    public int versionOf(NodeId member) {
        var said = catchUp.announced().get(member);
        return said == null ? -1 : said.version();
    }

    /** Decides. */
    public List<CcsdEffect> on(CcsdEvent event, Moment now) {
        return switch (event) {
            case EpochInstalled(var installed, var nodes, var record) -> install(installed, nodes, record);
            case NodeFenced(var node, var through) -> {
                local.settle(node, through);
                yield initiator.resolveCommit(catchUp.announced());
            }
            case CmanLost() -> install(Epoch.NONE, 0, 0);
            case Told(var from, var message) -> told(from, message, now);
            case UpdateAsked(var ticket, var candidate) -> {
                var effects = new ArrayList<>(initiator.propose(ticket, candidate));
                if (initiator.isMaking(ticket)) {
                    effects.add(new WakeAt(now.plus(UPDATE_LIMIT), new UpdateOverdue(ticket)));
                }
                yield effects;
            }
            case UpdateOverdue(var ticket) -> initiator.overdue(ticket, catchUp.announced());
            case ClaimOverdue(var update) -> staging.claim().filter(claim -> claim.update().equals(update))
                    .<List<CcsdEffect>>map(_ -> List.of(new Broadcast(new Drop(update)))).orElse(List.of());
            case DryRunAsked(var ticket, var candidate) -> initiator.tryOut(ticket, candidate);
            case StageAsked asked -> staging.stage(asked);
            case Stored written -> staging.stored(written);
            case Tried tried -> UpdateStaging.tried(tried);
            case PeerStaged answer -> initiator.collect(answer);
            case Activated(_, var failure) -> activated(failure, now);
            case SaveDue() -> local.trouble().isEmpty() ? List.of() : List.of(new Save(local.active(), local.basis()));
            case Fetched came -> catchUp.fetched(came);
            case FetchFailed failed -> catchUp.failed(failed, now);
            case FetchDue() -> catchUp.due();
            case Offered offer -> catchUp.offered(offer, staging.claim().isPresent());
        };
    }

    private List<CcsdEffect> install(Epoch installed, int nodes, long record) {
        var effects = new ArrayList<CcsdEffect>();
        effects.addAll(staging.leave());
        effects.addAll(initiator.leave());
        catchUp.leave();
        local.enter(installed, nodes, record);
        effects.addAll(initiator.arrive());
        effects.addAll(announce());
        effects.addAll(staging.arrive());
        return effects;
    }

    private List<CcsdEffect> announce() {
        return local.isMember() && !local.isWriting() ? List.of(new Broadcast(local.announcement())) : List.of();
    }

    private List<CcsdEffect> told(NodeId from, GroupMessage message, Moment now) {
        var effects = new ArrayList<CcsdEffect>();
        switch (message) {
            case Announce said -> {
                effects.addAll(catchUp.hear(from, said));
                effects.addAll(initiator.resolveCommit(catchUp.announced()));
            }
            case Begin begin -> {
                if (staging.claim().isEmpty() && !from.equals(local.self())) {
                    effects.add(new WakeAt(now.plus(CLAIM_LIMIT), new ClaimOverdue(begin.update())));
                }
                effects.addAll(staging.begin(from, begin));
                effects.addAll(initiator.begun(begin.update()));
            }
            case Commit commit -> effects.addAll(staging.commit(from, commit));
            case Drop(var update) -> {
                var claim = staging.claim().filter(one -> one.update().equals(update));
                effects.addAll(staging.drop(from, update));
                effects.addAll(initiator.dropped(update, claim));
            }
        }
        return effects;
    }

    private List<CcsdEffect> activated(Optional<String> failure, Moment now) {
        var effects = new ArrayList<CcsdEffect>();
        boolean recovered = failure.isEmpty() && !local.trouble().isEmpty();
        boolean news = !local.trouble().equals(failure.orElse(""));
        local.written(failure.orElse(""));
        int version = local.active().version();
        if (recovered) {
            effects.add(new Trouble("version " + version + " is on the disk now"));
        }
        failure.ifPresent(why -> {
            if (news) {
                effects.add(new Trouble("version " + version + " is in force, but is not on the disk: " + why
                        + "; retrying every " + SAVE_RETRY.toSeconds() + " s"));
            }
            effects.add(new WakeAt(now.plus(SAVE_RETRY), new SaveDue()));
        });
        boolean changed = !told.equals(local.active());
        if (changed) {
            effects.add(new TellChanged(told.version(), version));
            told = local.active();
        }
        if (changed || news) {
            effects.addAll(announce());
        }
        return effects;
    }
}
