package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.QuietTimes;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.config.WatchdogConfig;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.time.Moment;

/**
 * The waits until victims have reset themselves or given up their locks. The end of one is news of fencing. A victim
 * with storage fencing must be cut off as well, since a suspended machine outlasts every wait.
 */
public final class ResetWaits {
    private final LocalMember me;
    private final Confirmations confirmations;
    private final AccessLease access;
    /** For each node, the latest epoch in which a successful storage fencing began. It covers no later failure. */
    private final SortedMap<NodeId, Long> cutThrough = new TreeMap<>();
    /** The promise of the only victim of the present epoch, if that is a takeover which the disks decide; else NONE. */
    private SelfFencing rival = SelfFencing.NONE;
    /** When this node cut that victim off; empty until it has done so for the present failure. */
    private Optional<Moment> wonAt = Optional.empty();
    /** The end of the wait for each victim of {@link #last} that has made a promise. */
    private final Map<Holder, Moment> ends = new LinkedHashMap<>();
    /** The record that this node installed last. */
    private Optional<VotingRecord> last = Optional.empty();
    /** When it first did so; with {@link #last}. */
    private Moment lastInstalled = Moment.START;

    public ResetWaits(LocalMember me, Confirmations confirmations, AccessLease access) {
        this.access = access;
        this.me = me;
        this.confirmations = confirmations;
    }

    /**
     * Begins the waits for the new victims of an epoch.
     *
     * @param quiet what all members said when they had stored its record; empty if that had formed before
     */
    public List<MembershipEffect> epochInstalled(Agreement agreement, Map<Peer, QuietTimes> quiet, Moment now) {
        followTakeover(agreement);
        if (agreement.record().isEmpty()) {
            return List.of();
        }
        var record = agreement.record().get();
        var effects = new ArrayList<MembershipEffect>();
        ends.keySet().retainAll(record.victims());
        for (var victim : record.victims()) {
            var promise = record.watchdogOf(victim.name());
            boolean isNew = last.filter(one -> one.victims().contains(victim)).isEmpty();
            if (isNew && promise.isPromised()) {
                var wait = remaining(victim, promise, agreement, quiet, now);
                ends.put(victim, now.plus(wait));
                effects.add(new MembershipEffect.WakeAt(now.plus(wait), new MembershipEvent.ResetDue()));
                effects.add(new MembershipEffect.Warn("waiting " + seconds(wait) + " s for the watchdog of "
                        + victim.name()));
            } else if (isNew && me.settings().watchdog().isPresent()) {
                effects.add(new MembershipEffect.Warn(victim.name() + " ran without a watchdog: it needs a fence"
                        + " device, or fence_ack_manual"));
            }
        }
        lastInstalled = last.equals(agreement.record()) ? lastInstalled : now;
        last = agreement.record();
        return effects;
    }

    private void followTakeover(Agreement agreement) {
        rival = me.victims().size() == 1 ? promiseOf(me.victims().getFirst().name(), agreement) : SelfFencing.NONE;
        if (!rival.isPromised() || !isCutOff(me.victims().getFirst().id())) {
            wonAt = Optional.empty();
            confirmations.withholdFrom(Optional.empty());
            me.voting().hasCutRival(false);
        }
    }

    /** What the only victim of a takeover has promised to do once it is cut off. */
    private SelfFencing promiseOf(NodeName victim, Agreement agreement) {
        if (agreement.takeover().kind() == Takeover.Kind.RACE && me.settings().storage().decidesRace()) {
            return agreement.history().watchdogOf(victim);
        }
        var guard = me.settings().storage().guardOf(victim);
        if (guard.isEmpty() || !agreement.isStartOfMajority()) {
            return SelfFencing.NONE;
        }
        // It may have restarted and taken over since these records, with terms that they do not have.
        var config = me.settings().watchdog().orElseThrow();
        var longest = new SelfFencing(guard.get().lease(config.lease()).toMillis(),
                Math.max(config.timeout().toMillis(), WatchdogConfig.LONGEST_ROUNDED.toMillis()));
        boolean recorded = agreement.history().all().flatMap(VotingRecord::holders)
                .anyMatch(holder -> holder.name().equals(victim));
        return recorded ? longest.weaker(agreement.history().watchdogOf(victim)) : longest;
    }

    private boolean isRace() {
        return me.epoch().takeover().kind() == Takeover.Kind.RACE;
    }

    /** Takes note of a storage fencing. In a takeover it ends the victim's lease, so the wait begins now. */
    public List<MembershipEffect> cutOff(NodeId node, long through, Moment now) {
        cutThrough.merge(node, through, Math::max);
        if (!rival.isPromised() && me.epoch().takeover().kind() == Takeover.Kind.STARTUP) {
            return me.victims().stream().filter(victim -> victim.id().equals(node)).<MembershipEffect>map(victim ->
                    new MembershipEffect.Warn("the voting records here do not show that the watchdog of "
                            + victim.name() + " will end it: make sure that it is off, and run fence_ack_manual"))
                    .toList();
        }
        if (!rival.isPromised() || wonAt.isPresent() || !isCutOff(me.victims().getFirst().id())) {
            return List.of();
        }
        var peer = me.victims().getFirst().name();
        wonAt = Optional.of(now);
        confirmations.withholdFrom(Optional.of(peer));
        me.voting().hasCutRival(isRace());
        return List.of(new MembershipEffect.WakeAt(endOfTakeover().orElseThrow(), new MembershipEvent.ResetDue()),
                new MembershipEffect.Warn("waiting " + seconds(rival.afterConfirmation()) + " s for the watchdog of "
                        + peer));
    }

    private boolean isCutOff(NodeId node) {
        return me.victims().stream().anyMatch(victim -> victim.id().equals(node)
                && victim.failedAt() <= cutThrough.getOrDefault(node, 0L));
    }

    private Optional<Moment> endOfTakeover() {
        return wonAt.map(won -> won.plus(rival.afterConfirmation()));
    }

    /**
     * No majority confirms a victim once the record has formed, so the whole wait from now on is always enough. If it
     * was a member of the record before, any majority that confirmed it since has a node or the disk in common with
     * the members, who know when they last did so.
     */
    private Duration remaining(Holder victim, SelfFencing promise, Agreement agreement,
            Map<Peer, QuietTimes> quiet, Moment now) {
        var before = last.filter(one -> agreement.history().formed().equals(List.of(one))
                && one.hasMember(victim.name(), victim.incarnation()));
        if (before.isEmpty() || quiet.isEmpty()) {
            return promise.afterConfirmation();
        }
        long own = quiet.values().stream().mapToLong(QuietTimes::ownMillis).min().orElseThrow();
        var wait = promise.afterConfirmation().minusMillis(Math.min(own, lastInstalled.until(now).toMillis()));
        // As master, the victim had the disk's votes only until its successor came. Another master passed them on.
        var afterMaster = isOnlyAbsent(victim, agreement) ? promise.afterLease() : promise.afterConfirmation();
        var forDisk = agreement.diskStore().map(master -> afterMaster.minusMillis(quiet.get(master).diskMillis()));
        return Stream.concat(Stream.of(wait, Duration.ZERO), forDisk.stream()).max(Duration::compareTo).orElseThrow();
    }

    private static boolean isOnlyAbsent(Holder victim, Agreement agreement) {
        var present = agreement.nodes().stream().map(NodeReport::name).toList();
        return agreement.history().all().flatMap(record -> record.members().stream()).map(Start::name)
                .allMatch(name -> name.equals(victim.name()) || present.contains(name));
    }

    /** Reports the victims whose wait is over. A takeover can wait only for a victim whose lease the disks end. */
    public void settle(Moment now) {
        // Of two nodes that have cut each other off, at most one still had its disks after its own success.
        if (endOfTakeover().filter(end -> !now.isBefore(end)).isPresent()
                && (!isRace() || access.isConfirmedAfter(wonAt.orElseThrow()))) {
            report(me.victims().getFirst().id(), now);
        }
        if (ends.isEmpty() || !me.hasRecord()) {
            return;
        }
        ends.forEach((victim, end) -> {
            if (!now.isBefore(end) && !awaitsCut(victim)) {
                report(victim.id(), now);
            }
        });
    }

    private boolean awaitsCut(Holder victim) {
        return me.settings().storage().nodes().contains(victim.name()) && !isCutOff(victim.id());
    }

    private void report(NodeId victim, Moment now) {
        long wallMillis = me.self().joinedAtMillis() + confirmations.uptime(now).toMillis();
        var report = new CmanRequest.ReportFenced(victim, me.epoch().number(), "watchdog");
        if (me.voting().fenced(report, me.self().id(), wallMillis, now)) {
            me.hasNews();
        }
    }

    /** The waits, each worded to follow "Waiting for:". */
    public List<String> describe(Moment now) {
        return Stream.concat(
                ends.entrySet().stream()
                        .filter(end -> me.hasRecord() && (now.isBefore(end.getValue()) || !awaitsCut(end.getKey())))
                        .map(end -> describe(end.getKey().name(), end.getValue(), now)),
                endOfTakeover().filter(now::isBefore).map(end -> describe(me.victims().getFirst().name(), end, now))
                        .stream()).toList();
    }

    private static String describe(NodeName victim, Moment end, Moment now) {
        return "the watchdog of " + victim + ", " + seconds(now.until(end)) + " s more";
    }

    private static long seconds(Duration wait) {
        return Math.max(0, Math.ceilDiv(wait.toMillis(), 1000));
    }
}
