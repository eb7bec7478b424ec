package org.quorate.cman.core.watchdog;

import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.protocol.cman.NodeName;

/**
 * The nodes that all recent records of one participant have had as members. The history alone cannot tell, because a
 * later attempt replaces a pending record that may have formed elsewhere.
 */
final class UnbrokenMemberships {
    /** For each member of the last record, a number such that it is a member of every record stored above that. */
    private final TreeMap<NodeName, Long> since = new TreeMap<>();
    /** The highest number of any record that was stored; 0 while there is none. */
    private long highest;

    /** Takes what the participant stores. Of the time before its first records, nothing is known. */
    void stores(VotingHistory history) {
        if (history.isBlank()) {
            forget();
            return;
        }
        long unknownUpTo = highest == 0 ? history.highestNumber() : highest;
        for (var record : history.all().toList()) {
            var members = new TreeSet<>(record.members().stream().map(Start::name).toList());
            since.keySet().retainAll(members);
            members.forEach(member -> since.putIfAbsent(member, Math.max(record.number(), unknownUpTo)));
        }
        highest = Math.max(highest, history.highestNumber());
    }

    void forget() {
        since.clear();
        highest = 0;
    }

    /**
     * Whether no record that was stored stands against the question. Without records, a later one may have been lost.
     */
    boolean confirm(CmanMessage.AskConfirmation asked) {
        long from = asked.countsLater() ? since.getOrDefault(asked.node(), highest) : highest;
        return highest > 0 && from <= asked.record();
    }
}
