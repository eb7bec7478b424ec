package org.quorate.cman.core.voting;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * The records that a node or the quorum disk keeps, or that a partition knows together.
 *
 * @param formed  the newest record that is known to have formed; several only if they have the same number
 * @param pending the later ones, which were stored and may have formed; oldest first
 */
public record VotingHistory(List<VotingRecord> formed, List<VotingRecord> pending) implements Positional {
    /** The history of a new node, or of one that has lost its file. */
    public static final VotingHistory BLANK = new VotingHistory(List.of(), List.of());

    public VotingHistory {
        formed = List.copyOf(formed);
        pending = List.copyOf(pending);
    }

    /** The history of a member that has seen this record form. */
    public static VotingHistory of(VotingRecord formed) {
        return new VotingHistory(List.of(formed), List.of());
    }

    /** Rule 1: all records, without those numbered below the newest formed one. */
    public static VotingHistory merge(List<VotingHistory> histories) {
        long newest = histories.stream().flatMap(one -> one.formed.stream()).mapToLong(VotingRecord::number)
                .max().orElse(0);
        var noted = histories.stream().flatMap(VotingHistory::all)
                .filter(record -> record.number() >= newest && record.hasNotes()).distinct().toList();
        var formed = histories.stream().flatMap(one -> one.formed.stream())
                .filter(record -> record.number() == newest).map(record -> completed(record, noted)).distinct()
                .toList();
        return new VotingHistory(formed, histories.stream().flatMap(one -> one.pending.stream())
                .filter(record -> record.number() >= newest).map(record -> completed(record, noted))
                .filter(record -> !formed.contains(record)).distinct()
                .sorted(Comparator.comparingLong(VotingRecord::number)).toList());
    }

    /** A copy that has lost its notes is the same record as one that has them. */
    private static VotingRecord completed(VotingRecord copy, List<VotingRecord> noted) {
        return copy.hasNotes() ? copy
                : noted.stream().filter(one -> one.withoutNotes().equals(copy)).findFirst().orElse(copy);
    }

    /** These records as a quorum disk keeps them. */
    public VotingHistory withoutNotes() {
        return new VotingHistory(formed.stream().map(VotingRecord::withoutNotes).toList(),
                pending.stream().map(VotingRecord::withoutNotes).toList());
    }

    /**
     * Rule 2: whether the voters have more than half of the votes of every record.
     *
     * @param withDisk whether the quorum disk is with them, and has a record
     */
    public boolean hasMajority(List<Voter> voters, boolean withDisk) {
        return !isBlank() && all().allMatch(record -> record.votes().isMajority(record.counted(voters), withDisk));
    }

    /** Rule 3: whether a voter has been running since it was a member of the newest formed record. */
    public boolean isWarm(List<Voter> voters) {
        return !formed.isEmpty() && formed.stream().allMatch(record ->
                voters.stream().anyMatch(voter -> record.hasMember(voter.name(), voter.incarnation())));
    }

    /**
     * Rule 4: what a member stores before it vouches for the next record. That record carries all holders, so an
     * earlier attempt with the same votes adds nothing; the history stays short however many attempts fail.
     */
    public VotingHistory with(VotingRecord next) {
        assert next.number() > highestNumber() : "record " + next.number() + " after " + highestNumber();
        return new VotingHistory(formed, Stream.concat(
                pending.stream().filter(earlier -> !earlier.votes().equals(next.votes())), Stream.of(next)).toList());
    }

    /** Whether merging the other would add no record. */
    public boolean knowsAllOf(VotingHistory other) {
        return merge(List.of(this, other)).all().allMatch(record -> all().anyMatch(record::equals));
    }

    /** What an absent holder has promised. Any of the records that list it may be the last one that it installed. */
    public SelfFencing watchdogOf(NodeName name) {
        return all().filter(record -> record.holders().anyMatch(holder -> holder.name().equals(name)))
                .map(record -> record.watchdogOf(name)).reduce(SelfFencing::weaker).orElse(SelfFencing.NONE);
    }

    public boolean isBlank() {
        return formed.isEmpty() && pending.isEmpty();
    }

    /** All records, oldest first. */
    public Stream<VotingRecord> all() {
        return Stream.concat(formed.stream(), pending.stream());
    }

    /** The record with the highest number. */
    public Optional<VotingRecord> last() {
        return all().reduce((_, later) -> later);
    }

    public long highestNumber() {
        return last().map(VotingRecord::number).orElse(0L);
    }
}
