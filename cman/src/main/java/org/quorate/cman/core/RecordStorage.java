package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.CmanMessage.Stored;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.QuietTimes;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.cman.core.watchdog.Confirmations;
import org.quorate.time.Moment;

/**
 * Rule 4: the step between an agreement and its epoch. Each member stores the new record and says so, and whoever has
 * heard that from all installs the epoch. Until then the last epoch stays in force. A new round ends the attempt.
 */
final class RecordStorage {
    /** The ticket of a write that nobody waits for. */
    private static final long UNAWAITED = 0;
    /** No healthy disk needs so long, and no daemon gives up on a peer sooner. */
    private static final Duration STALL = Duration.ofSeconds(2);

    private final LocalMember me;
    private final Rounds rounds;
    private final DiskLease disk;
    private final Confirmations confirmations;
    private final Reminders reminders = new Reminders();
    /** The latest {@link Stored} of each peer of the view; it may come before this node has completed that round. */
    private final TreeMap<Peer, Stored> heard = new TreeMap<>();
    /** The times in the {@link Stored} of each member that has stored the record of the latest attempt. */
    private final TreeMap<Peer, QuietTimes> quiet = new TreeMap<>();
    /** The agreement that waits to be installed. */
    private Optional<Attempt> attempt = Optional.empty();
    /** The other members that have not stored the record of {@link #attempt} yet. */
    private final TreeSet<Peer> awaited = new TreeSet<>();
    /** When each member last said that its disk is still busy with the record of {@link #attempt}. */
    private final TreeMap<Peer, Moment> slow = new TreeMap<>();
    /** The ticket of the latest attempt; only grows. */
    private long ticket;
    /** Whether this node's file has the record of {@link #attempt}. */
    private boolean written;
    /** When the attempt began, or last came nearer to its end. */
    private Moment progress = Moment.START;
    /** When the first attempt began since the last one that was completed; empty if none has. */
    private Optional<Moment> firstBegun = Optional.empty();
    /** What this node said last, to be repeated on request. */
    private Optional<Stored> said = Optional.empty();
    /** The too old peers of the round of {@link #said}. They would take it for consent to a record of their own. */
    private List<Peer> tooOld = List.of();

    private record Attempt(Agreement agreement, EpochId round, Optional<VotingRecord> record, boolean onDisk) {
        boolean isAnsweredBy(Stored stored) {
            return round.view().equals(stored.view()) && round.round() == stored.round();
        }
    }

    RecordStorage(LocalMember me, Rounds rounds, DiskLease disk, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.me = me;
        this.rounds = rounds;
        this.disk = disk;
    }

    /** Whether an agreement of the present round waits here. */
    boolean isBusy() {
        return current().isPresent();
    }

    /** Whether storing has held up the next epoch for long. That stays so while a further round is under way. */
    boolean isStalled(Moment now) {
        return firstBegun.filter(begun -> begun.plus(STALL).isBefore(now)).isPresent();
    }

    private Optional<Attempt> current() {
        if (attempt.filter(one -> !rounds.isIn(one.round().view(), one.round().round())).isPresent()) {
            end();
        }
        return attempt;
    }

    private void end() {
        attempt = Optional.empty();
        disk.store(VotingHistory.BLANK);
    }

    /** Begins to store what an agreement needs, which may be nothing. */
    List<MembershipEffect> begin(Agreement agreement, Moment now) {
        var round = rounds.epochOf(agreement);
        awaited.clear();
        ticket++;
        firstBegun = firstBegun.or(() -> Optional.of(now));
        if (agreement.proposal().isPresent()) {
            var history = agreement.history().with(agreement.proposal().get());
            boolean onDisk = agreement.diskStore().filter(me.self().peer()::equals).isPresent();
            var begun = new Attempt(agreement, round, agreement.proposal(), onDisk);
            attempt = Optional.of(begun);
            disk.store(onDisk ? history : VotingHistory.BLANK);
            var peers = new TreeSet<>(agreement.nodes().stream().map(NodeReport::peer).toList());
            heard.keySet().retainAll(peers);
            peers.stream().filter(peer -> !peer.equals(me.self().peer()))
                    .filter(peer -> !heard.containsKey(peer) || !begun.isAnsweredBy(heard.get(peer)))
                    .forEach(awaited::add);
            quiet.clear();
            heard.forEach(this::noteQuiet);
            progress = now;
            slow.clear();
            confirmations.storing(agreement, history, now);
            return List.of(write(history), remindLater(now));
        }
        attempt = Optional.of(new Attempt(agreement, round, Optional.empty(), false));
        quiet.clear();
        written = true;
        return List.of();
    }

    private MembershipEffect write(VotingHistory history) {
        written = false;
        me.voting().keep(history);
        return new MembershipEffect.StoreRecords(history, ticket);
    }

    void written(long done) {
        written |= done == ticket;
    }

    void heard(Peer from, Stored stored, Moment now) {
        heard.put(from, stored);
        if (current().filter(one -> one.isAnsweredBy(stored)).isPresent() && awaited.remove(from)) {
            progress = now;
            noteQuiet(from, stored);
        }
    }

    private void noteQuiet(Peer from, Stored stored) {
        if (attempt.orElseThrow().isAnsweredBy(stored)) {
            quiet.put(from, stored.quiet());
        }
    }

    /** The times of all members for the agreement that was completed last; empty if that stored no record. */
    Map<Peer, QuietTimes> quietTimes() {
        return quiet;
    }

    List<MembershipEffect> tellAgain(Peer to, CmanMessage.AskStored asked) {
        if (asked.patient() && isStoring(asked.view(), asked.round()) && !written) {
            return List.of(new MembershipEffect.SendTo(to, new CmanMessage.StillStoring(asked.view(), asked.round())));
        }
        if (tooOld.contains(to)) {
            return List.of();
        }
        return said.filter(stored -> stored.view().equals(asked.view()) && stored.round() == asked.round()).stream()
                .<MembershipEffect>map(stored -> new MembershipEffect.SendTo(to, stored)).toList();
    }

    private boolean isStoring(ViewId view, int round) {
        return isBusy() && rounds.isIn(view, round);
    }

    /** A member with a slow disk is waited for. If that disk hangs, its own cmand exits. */
    void heard(Peer from, CmanMessage.StillStoring still, Moment now) {
        if (isStoring(still.view(), still.round())) {
            slow.put(from, now);
        }
    }

    /** Says {@link Stored} as soon as it is true, or begins a new round if the quorum disk has an unknown record. */
    List<MembershipEffect> advance(Moment now) {
        if (current().filter(one -> one.record().isPresent() && !hasSaid(one)).isEmpty()) {
            return List.of();
        }
        var one = attempt.orElseThrow();
        if (one.onDisk()) {
            var record = one.record().orElseThrow();
            var known = VotingHistory.merge(List.of(one.agreement().history(),
                    new VotingHistory(List.of(), List.of(record))));
            var found = me.device().records().orElse(VotingHistory.BLANK);
            if (!known.knowsAllOf(found)) {
                return rounds.next(now);
            }
            if (!found.pending().contains(record.withoutNotes())) {
                return List.of();
            }
        }
        if (!written) {
            return List.of();
        }
        var stored = new Stored(one.round().view(), one.round().round(),
                confirmations.quietFor(one.record().orElseThrow(), now));
        said = Optional.of(stored);
        noteQuiet(me.self().peer(), stored);
        tooOld = one.agreement().admission().tooOld().map(NodeReport::peer).toList();
        if (tooOld.isEmpty()) {
            return List.of(new MembershipEffect.Multicast(stored));
        }
        return one.agreement().nodes().stream().map(NodeReport::peer).filter(peer -> !peer.equals(me.self().peer()))
                .<MembershipEffect>map(peer -> new MembershipEffect.SendTo(peer, stored)).toList();
    }

    private boolean hasSaid(Attempt one) {
        return said.filter(one::isAnsweredBy).isPresent();
    }

    /** The agreement that all members have stored, told once. */
    Optional<Agreement> completed() {
        var complete = current().filter(one -> written && awaited.isEmpty() && (one.record().isEmpty() || hasSaid(one)))
                .map(Attempt::agreement);
        if (complete.isPresent()) {
            end();
            firstBegun = Optional.empty();
        }
        return complete;
    }

    /** Marks the installed record as formed. Losing that write only makes a later start ask for more votes. */
    static List<MembershipEffect> markFormed(VotingHistory before, VotingHistory now) {
        return now.equals(before) ? List.of() : List.of(new MembershipEffect.StoreRecords(now, UNAWAITED));
    }

    /** Asks again, and in the end goes on without the members that neither store nor say that they are at it. */
    List<MembershipEffect> overdue(long of, Moment now) {
        if (of != ticket || current().isEmpty() || awaited.isEmpty()) {
            return List.of();
        }
        var round = attempt.orElseThrow().round();
        var limit = me.settings().silence();
        var silent = awaited.stream().filter(peer -> !now.isBefore(slow.getOrDefault(peer, progress).plus(limit)))
                .toList();
        if (!now.isBefore(progress.plus(limit)) && !silent.isEmpty()) {
            var why = "it has not stored the voting record within " + limit.toMillis() + " ms";
            var effects = rounds.complain(silent.stream().map(peer -> new Complaint(peer, why)).toList(), now);
            if (!effects.isEmpty()) {
                return effects;
            }
        }
        var effects = new ArrayList<>(List.of(remindLater(now)));
        var question = new CmanMessage.AskStored(round.view(), round.round(), true);
        reminders.choose(List.copyOf(awaited), me.self().peer())
                .forEach(peer -> effects.add(new MembershipEffect.SendTo(peer, question)));
        return effects;
    }

    private MembershipEffect remindLater(Moment now) {
        var interval = Reminders.interval(me.settings(), attempt.orElseThrow().agreement().nodes().size());
        return new MembershipEffect.WakeAt(now.plus(interval), new MembershipEvent.StoreOverdue(ticket));
    }
}
