package org.quorate.cman.core.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.Survivors;
import org.quorate.cman.core.quorum.Tally;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Takeover;

/** The rules, applied to the reports of one exchange. */
public final class Decision {
    private final Admission admission;
    private final Survivors survivors;
    private final Partition partition;
    private final VotingHistory history;

    private Decision(Admission admission) {
        this.admission = admission;
        survivors = ReturningNodes.of(admission.admitted());
        partition = new Partition(survivors.nodes());
        history = partition.history();
    }

    /** The agreement of the admitted nodes, of which there is at least one. */
    public static Agreement of(Admission admission) {
        return new Decision(admission).decide();
    }

    private Agreement decide() {
        if (partition.hasMajority() && (partition.isWarm() || ColdStartRule.skipsRule3(partition))) {
            long number = history.highestNumber() + 1;
            var victims = victims(number);
            return form(number, NextVotes.after(history.last().orElseThrow(), partition, victims), victims);
        }
        var kind = TakeoverPolicy.of(partition);
        return kind != Takeover.Kind.NONE && ColdStartRule.permits(kind, partition) ? takeOver(kind) : waitForVotes();
    }

    /** Rule 6: the holders of all records that are neither members, nor fenced, nor known to have left. */
    private List<Holder> victims(long number) {
        var holders = new ArrayList<>(absent(partition, history.all())
                .filter(holder -> partition.fencingOf(holder).isEmpty()).toList());
        for (var node : rivals()) {
            if (holders.stream().noneMatch(holder -> holder.is(node.name(), node.incarnation()))) {
                holders.add(new Holder(node.id(), node.name(), node.incarnation(), number));
            }
        }
        return Absentee.of(holders, partition.members()).stream().map(absent -> absent.entryIn(number)).toList();
    }

    /**
     * The nodes of the exchange that are no members, and may hold locks that no record accounts for. A dormant one gets
     * none before it is a member of a later record.
     */
    private List<NodeReport> rivals() {
        var exiting = survivors.mustDie().stream().filter(node -> !node.voting().dormant());
        return Stream.concat(exiting, admission.tooOld().filter(NodeReport::stateful)).toList();
    }

    /** The holders whose locks a member may still keep, as long as no record has formed without them. */
    static List<Holder> possibleHolders(Partition partition) {
        var inUse = partition.members().stream().filter(node -> node.voting().recordedIn() > 0)
                .flatMap(node -> node.voting().history().formed().stream());
        return absent(partition, Stream.concat(inUse, partition.history().all()).distinct()).toList();
    }

    private static Stream<Holder> absent(Partition partition, Stream<VotingRecord> records) {
        return records.flatMap(VotingRecord::holders)
                .filter(holder -> !partition.names().contains(holder.name()) && !partition.hasLeft(holder));
    }

    /** Rule 4: the next record, or the formed one if nothing has changed. */
    private Agreement form(long number, NextVotes next, List<Holder> victims) {
        var votes = partition.isMajorityOf(next.table()) ? next.table() : history.last().orElseThrow().votes();
        assert partition.isMajorityOf(votes) : "the members have no majority of " + votes;
        var members = partition.members().stream().filter(node -> !partition.isLeaving(node)).toList();
        var record = new VotingRecord(number, votes, members.stream().map(NodeReport::start).toList(), victims,
                watchdogs(members, victims), NextNotes.of(partition));
        // A disk without a record gets its vote by storing one. Otherwise it is waited for only if it is needed.
        boolean blankDisk = partition.diskMaster().isPresent() && !partition.diskRemembers();
        boolean withoutDisk = history.hasMajority(partition.voters(), false)
                && votes.isMajority(partition.names(), false);
        // A disk learns from the next record that one has formed. Until then it keeps the peer from using its vote.
        boolean barsPeer = partition.members().size() == 1 && !votes.isLent()
                && partition.diskMaster().stream().flatMap(master -> master.voting().disk().all())
                        .anyMatch(stored -> stored.votes().isLent());
        var kept = history.last().filter(last -> history.all().count() == 1 && history.pending().isEmpty()
                && last.saysTheSame(record) && !blankDisk && !barsPeer);
        return new Agreement(admission, survivors, Tallies.quorate(partition, votes), next.followed(), history,
                Optional.of(kept.orElse(record)),
                partition.diskMaster().filter(_ -> blankDisk || !withoutDisk).map(NodeReport::peer),
                victims.stream().map(Absentee::of).toList(), TakeoverState.NONE, false);
    }

    private SortedMap<String, SelfFencing> watchdogs(List<NodeReport> members, List<Holder> victims) {
        var promises = new TreeMap<String, SelfFencing>();
        members.forEach(node -> promises.put(node.name().name(), node.voting().watchdog()));
        victims.forEach(victim -> promises.put(victim.name().name(), history.watchdogOf(victim.name())));
        // Such a node may hold locks under a promise that none of these records knows.
        rivals().forEach(node -> promises.merge(node.name().name(), node.voting().watchdog(), SelfFencing::weaker));
        return promises;
    }

    /** Rule 5: the record forms once all other nodes are off, and has no victims. */
    private Agreement takeOver(Takeover.Kind kind) {
        var takeover = Takeovers.advance(partition, kind, admission.nextEpoch());
        var next = NextVotes.takingOver(partition, kind, takeover.orders());
        if (!partition.isMajorityOf(next.table())) {
            return waitForVotes();
        }
        if (kind == Takeover.Kind.STARTUP && ColdStartRule.skipsFirstTakeover(partition)) {
            return form(clockNumber(), next, victims(clockNumber()));
        }
        if (Takeovers.areOff(takeover.victims(), partition)) {
            return form(clockNumber(), next, List.of());
        }
        var tally = kind == Takeover.Kind.WAITING ? Tallies.inquorate(partition, kind)
                : Tallies.quorate(partition, next.table());
        return withoutRecord(tally, next.followed(), takeover.victims().stream().map(Absentee::of).toList(), takeover);
    }

    private Agreement waitForVotes() {
        return withoutRecord(Tallies.inquorate(partition, Takeover.Kind.NONE), List.of(),
                Absentee.of(possibleHolders(partition), partition.members()), TakeoverState.NONE);
    }

    private Agreement withoutRecord(Tally tally, List<VoteChange> changes, List<Absentee> victims,
            TakeoverState takeover) {
        return new Agreement(admission, survivors, tally, changes, history, Optional.empty(), Optional.empty(),
                victims, takeover, OverrideRisk.leavesOff(partition));
    }

    /**
     * A number that sorts above the records of abandoned chains. Safety depends on the clocks only where rule 3 is
     * skipped, and members that have all lost their records take the cluster for a new one.
     */
    private long clockNumber() {
        var times = LongStream.concat(partition.members().stream().mapToLong(NodeReport::joinedAtMillis),
                partition.fencings().mapToLong(Fencing::atMillis));
        return Math.max(history.highestNumber() + 1, times.max().orElseThrow());
    }
}
