package org.quorate.cman.core.state;

import java.util.List;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * The identity of this cmand, fixed for its lifetime.
 *
 * @param peer           how the transport calls it
 * @param id             of the node
 * @param name           of the node
 * @param incarnation    of this start; a later start of the same node has a greater one
 * @param cluster        name of the cluster
 * @param clusterId      its 16-bit number, for display
 * @param addresses      of the node, as numbers
 * @param multicast      addresses that heartbeats go to, for display
 * @param joinedAtMillis wall-clock time of its start, for display only
 * @param seen           the highest epoch number that an earlier start has left on the disk; 0 for none
 * @param history        the voting records that it has left there
 * @param rules          that it announces: {@link NodeReport#RULES}, unless a test has it stand in for another release
 */
public record LocalIdentity(
        Peer peer,
        NodeId id,
        NodeName name,
        long incarnation,
        String cluster,
        int clusterId,
        List<String> addresses,
        List<String> multicast,
        long joinedAtMillis,
        long seen,
        VotingHistory history,
        int rules) {
    public LocalIdentity {
        addresses = List.copyOf(addresses);
        multicast = List.copyOf(multicast);
    }
}
