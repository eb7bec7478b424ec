package org.quorate.cman.core.state;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Tally;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Victim;

/** The log lines about an epoch and its victims. */
final class EpochLines {
    private EpochLines() {}

    static String installed(Epoch epoch, Tally tally, List<Victim> before) {
        var line = new StringBuilder("epoch " + epoch.number() + ": ");
        // Two-node mode and overrides expect fewer votes than may be present.
        int all = Math.max(tally.expected(), epoch.votes());
        line.append(epoch.quorate() ? "quorate" : "not quorate")
                .append(" with ").append(epoch.votes()).append(" of ").append(all).append(" votes, ")
                .append(epoch.quorum()).append(" needed");
        line.append(switch (tally.waits()) {
            case NONE -> "";
            case ALL_NODES -> " and all nodes once (wait_for_all)";
            case ABSENT_NODES -> " and the absent nodes off";
        });
        for (var departure : epoch.left()) {
            line.append(", ").append(departure.name()).append(departure.clean() ? " left" : " failed");
        }
        for (var id : epoch.joined()) {
            line.append(", ").append(epoch.member(id).orElseThrow().name()).append(" joined");
        }
        for (var victim : epoch.victims()) {
            if (before.stream().noneMatch(known -> known.name().equals(victim.name()))
                    && epoch.left().stream().noneMatch(departure -> departure.name().equals(victim.name()))) {
                line.append(", ").append(victim.name()).append(" is absent");
            }
        }
        return line + switch (epoch.takeover().kind()) {
            case NONE, WAITING -> "";
            case STARTUP -> "; taking over, as no member knows which nodes hold locks";
            case RACE -> "; taking over as one of the last two nodes";
            case ORDERED -> "; taking over by order";
        };
    }

    /**
     * Why a node is no victim any more.
     *
     * @param member its report, if it is a member now
     */
    static String settled(FailureRecord record, Optional<NodeReport> member) {
        if (record.fenced()) {
            return record.name() + " is fenced (" + record.how() + ", by node " + record.by() + ")";
        }
        return record.name() + " needs no fencing: " + member.map(node -> node.stateful()
                ? "it rejoined before its locks were given away" : "it rejoined without state")
                .orElse("other members know that it holds nothing");
    }
}
