package org.quorate.cman.core.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.Voter;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * A member's report about itself in an exchange: all that epochs are computed from.
 *
 * @param peer           how the transport calls it
 * @param id             its number
 * @param name           its name
 * @param incarnation    of this start
 * @param cluster        name of its cluster
 * @param configVersion  of the configuration that it uses
 * @param expected       the votes that it expects; for display, and a node of 0.2.0 would take 0 for a lowered quorum
 * @param twoNode        whether its configuration says so
 * @param deviceVotes    of the quorum device as it sees it; -1 without one
 * @param formed         whether it has been in a quorate epoch
 * @param stateful       whether its daemons hold what another node must not be given
 * @param quorate        whether its last epoch was
 * @param seen           largest number of an epoch that it or an earlier start knows of
 * @param last           number of its last epoch; 0 before the first
 * @param lastMembers    of its last epoch, in the order of their ids
 * @param since          number of the first epoch of this incarnation; 0 before it
 * @param groups         that its daemons have joined, with the number of that joining
 * @param addresses      as numbers
 * @param joinedAtMillis wall-clock time of its start, for display only
 * @param standings      what it knows of failures
 * @param rules          the rules of agreeing that it knows: 0 in release 0.1.0, 1 in 0.2.0, and from then on the
 *                       release's second number
 * @param waitForAll     whether it started to be quorate only once all have been together
 * @param voting         its voting records, and what else the rules about them need
 */
public record NodeReport(
        Peer peer,
        NodeId id,
        NodeName name,
        long incarnation,
        String cluster,
        int configVersion,
        int expected,
        boolean twoNode,
        int deviceVotes,
        boolean formed,
        boolean stateful,
        boolean quorate,
        long seen,
        long last,
        List<Start> lastMembers,
        long since,
        SortedMap<String, Long> groups,
        List<String> addresses,
        long joinedAtMillis,
        List<FailureRecord> standings,
        int rules,
        boolean waitForAll,
        VotingReport voting) {

    /** The rules of this release. */
    public static final int RULES = Epoch.THIS_RELEASE;
    /** The rules of the last release, whose nodes can be members beside these. */
    public static final int LAST_RELEASE = RULES - 1;
    /** The rules of the release before it, which the last one admits and this one does not. */
    public static final int BEFORE_LAST_RELEASE = RULES - 2;
    /** The rules of release 0.3.0, the first with voting records. */
    public static final int FIRST_WITH_RECORDS = 3;

    public NodeReport {
        lastMembers = lastMembers == null ? List.of() : List.copyOf(lastMembers);
        groups = Collections.unmodifiableSortedMap(groups == null ? new TreeMap<>() : new TreeMap<>(groups));
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        voting = voting == null ? VotingReport.NONE : voting;
        standings = standings == null ? List.of() : List.copyOf(standings);
    }

    /** Whether its release understands {@link CmanMessage.Summary}. An older node must hear why it is refused. */
    public boolean readsSummaries() {
        return rules > FIRST_WITH_RECORDS;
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

    /** Whether a loss of quorum could end in its reset. */
    public boolean risksReset() {
        return stateful && voting.watchdog().isPromised();
    }

    public boolean isMemberOf(VotingRecord record) {
        return record.hasMember(name, incarnation);
    }
}
