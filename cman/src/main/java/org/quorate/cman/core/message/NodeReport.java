package org.quorate.cman.core.message;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.Voter;
import org.quorate.cman.core.voting.VotingRecord;

/**
 * A member's report about itself in an exchange: all that epochs are computed from. The components from
 * {@code agreedVersion} to {@code changes} and from {@code whole} to {@code commanded} mostly serve the former rules.
 *
 * @param peer           how the transport calls it
 * @param id             its number
 * @param name           its name
 * @param incarnation    of this start
 * @param cluster        name of its cluster
 * @param configVersion  of the configuration that it uses
 * @param agreedVersion  of the configuration that all members of its last epoch used, or the last for which that held
 * @param votes          its votes
 * @param expected       what it expects
 * @param twoNode        whether its configuration says so
 * @param deviceVotes    of the quorum device as it sees it; -1 without one
 * @param ratchet        the highest quorum that it has agreed to
 * @param changes        of votes that it was told of since its last epoch
 * @param formed         whether it has been in a quorate epoch
 * @param stateful       whether its daemons hold what another node must not be given
 * @param quorate        whether its last epoch was
 * @param seen           largest number of an epoch that it or an earlier start knows of
 * @param lastQuorate    largest number of a quorate epoch that it or an earlier start has heard of; 0 for none
 * @param informed       the same of those whose failures are among its standings
 * @param last           number of its last epoch; 0 before the first
 * @param lastMembers    of its last epoch, in the order of their ids
 * @param lastTold       of each of them, the number of the last epoch that it had then, before that one
 * @param since          number of the first epoch of this incarnation; 0 before it
 * @param groups         that its daemons have joined, with the number of that joining
 * @param addresses      as numbers
 * @param joinedAtMillis wall-clock time of its start, for display only
 * @param standings      what it knows of failures
 * @param rules          the rules of agreeing that it knows: 0 in release 0.1.0, 1 in 0.2.0, 3 in 0.3.0, or
 *                       {@link #RULES}
 * @param whole          whether it has been in an epoch with all nodes since it started, or with somebody who had
 * @param waitForAll     whether it started to be quorate only once all have been together
 * @param counted        its votes as they counted in its last epoch
 * @param lastVotes      the same of each of the last members
 * @param out            nodes whose votes are not expected any more
 * @param commanded      the votes of epoch {@code lastQuorate}, if a command changed them or the quorum
 * @param voting         its voting records, and what else the rules about them need
 */
public record NodeReport(
        Peer peer,
        NodeId id,
        NodeName name,
        long incarnation,
        String cluster,
        int configVersion,
        int agreedVersion,
        int votes,
        int expected,
        boolean twoNode,
        int deviceVotes,
        int ratchet,
        List<VoteChange> changes,
        boolean formed,
        boolean stateful,
        boolean quorate,
        long seen,
        long lastQuorate,
        long informed,
        long last,
        List<Start> lastMembers,
        List<Long> lastTold,
        long since,
        SortedMap<String, Long> groups,
        List<String> addresses,
        long joinedAtMillis,
        List<FailureRecord> standings,
        int rules,
        boolean whole,
        boolean waitForAll,
        int counted,
        List<Integer> lastVotes,
        List<NodeName> out,
        CommandedVotes commanded,
        VotingReport voting) {

    /** The rules of this release. */
    public static final int RULES = 4;
    /** The rules of release 0.3.0, the first with voting records. */
    public static final int FIRST_WITH_RECORDS = 3;
    /** The rules of release 0.4.0, the first that confirms a node's membership. */
    public static final int FIRST_WITH_LEASE = 4;

    private static final Comparator<Start> BY_ID = Comparator.comparing(Start::id);

    public NodeReport {
        changes = changes == null ? List.of() : List.copyOf(changes);
        lastMembers = lastMembers == null ? List.of() : List.copyOf(lastMembers);
        lastTold = lastTold == null ? List.of() : List.copyOf(lastTold);
        groups = Collections.unmodifiableSortedMap(groups == null ? new TreeMap<>() : new TreeMap<>(groups));
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        lastVotes = lastVotes == null ? List.of() : List.copyOf(lastVotes);
        out = out == null ? List.of() : List.copyOf(out);
        commanded = commanded == null ? CommandedVotes.NONE : commanded;
        voting = voting == null ? VotingReport.NONE : voting;
        standings = standings == null ? List.of() : List.copyOf(standings);
    }

    public Start start() {
        return new Start(id, name, incarnation);
    }

    /** This node as the voting rules see it. */
    public Voter voter() {
        return new Voter(name, incarnation, !voting.history().isBlank());
    }

    /** Whether this start is leaving, and holds nothing any more. */
    public boolean saidGoodbye() {
        return standings.stream().anyMatch(known -> known.name().equals(name) && known.left() >= incarnation);
    }

    public boolean isMemberOf(VotingRecord record) {
        return record.hasMember(name, incarnation);
    }

    /** Whether it was a member of its last epoch without any vote. */
    public boolean hadNoVotes() {
        int place = placeOf(this);
        return place >= 0 && place < lastVotes.size() && lastVotes.get(place) == 0;
    }

    /** Whether that start of that node was a member of its last epoch. */
    public boolean lastHad(NodeReport other) {
        return placeOf(other) >= 0;
    }

    /** Whether the other was in its last epoch, and has installed none since it told what that is made of. */
    public boolean lastHadAsItIs(NodeReport other) {
        int place = placeOf(other);
        return place >= 0 && place < lastTold.size() && lastTold.get(place) == other.last;
    }

    private int placeOf(NodeReport other) {
        var start = other.start();
        int place = Collections.binarySearch(lastMembers, start, BY_ID);
        return place >= 0 && lastMembers.get(place).equals(start) ? place : -1;
    }

    /** Whether it knows that this start of that node ended uncleanly, whatever came of that. */
    public boolean lost(NodeReport other) {
        return standings.stream().anyMatch(s -> s.name().equals(other.name) && s.lost() >= other.incarnation);
    }
}
