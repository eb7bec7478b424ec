package org.quorate.cman.core.voting;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * A decision of a partition: who has votes from now on, and who may hold locks. It has formed once all members have
 * stored it.
 *
 * @param number    higher than that of every record that its members knew
 * @param votes     of which a later partition needs a majority
 * @param members   in the order of their ids, without those that have said goodbye
 * @param victims   the absent nodes that may still hold locks, in the order of their ids
 * @param watchdogs the promises of the holders that fence themselves, by name
 * @param notes     what it hands on to later quorums
 */
public record VotingRecord(long number, VoteTable votes, List<Start> members, List<Holder> victims,
        SortedMap<String, SelfFencing> watchdogs, RecordNotes notes) implements Positional {

    public VotingRecord {
        members = List.copyOf(members);
        victims = List.copyOf(victims);
        var promised = watchdogs == null ? new TreeMap<String, SelfFencing>() : new TreeMap<>(watchdogs);
        promised.values().removeIf(promise -> !promise.isPromised());
        watchdogs = Collections.unmodifiableSortedMap(promised);
        notes = notes == null ? RecordNotes.NONE : notes;
    }

    /** A record without notes. */
    public VotingRecord(long number, VoteTable votes, List<Start> members, List<Holder> victims,
            SortedMap<String, SelfFencing> watchdogs) {
        this(number, votes, members, victims, watchdogs, RecordNotes.NONE);
    }

    /** A record of nodes without watchdogs. */
    public VotingRecord(long number, VoteTable votes, List<Start> members, List<Holder> victims) {
        this(number, votes, members, victims, Collections.emptySortedMap());
    }

    /** The same record with these notes. */
    public VotingRecord with(RecordNotes other) {
        return notes.equals(other) ? this : new VotingRecord(number, votes, members, victims, watchdogs, other);
    }

    /** This record as a quorum disk keeps it. */
    public VotingRecord withoutNotes() {
        return with(RecordNotes.NONE);
    }

    public boolean hasNotes() {
        return !notes.equals(RecordNotes.NONE);
    }

    /** What a holder has promised. */
    public SelfFencing watchdogOf(NodeName name) {
        return watchdogs.getOrDefault(name.name(), SelfFencing.NONE);
    }

    /** All that may hold locks. */
    public Stream<Holder> holders() {
        return Stream.concat(members.stream().map(one -> new Holder(one.id(), one.name(), one.incarnation(), number)),
                victims.stream());
    }

    public boolean hasMember(NodeName name, long incarnation) {
        return members.stream().anyMatch(member -> member.incarnation() == incarnation && member.name().equals(name));
    }

    /**
     * The members whose votes count for this record. One without any record may have lost a later one, unless it has
     * been running since this one was made.
     */
    public List<NodeName> counted(List<Voter> voters) {
        return voters.stream().filter(voter -> voter.remembers() || hasMember(voter.name(), voter.incarnation()))
                .map(Voter::name).toList();
    }

    /** Whether the other differs only in its number. */
    public boolean saysTheSame(VotingRecord other) {
        return votes.equals(other.votes) && victims.equals(other.victims) && members.equals(other.members)
                && watchdogs.equals(other.watchdogs) && notes.equals(other.notes);
    }
}
