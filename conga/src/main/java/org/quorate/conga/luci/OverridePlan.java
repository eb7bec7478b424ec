package org.quorate.conga.luci;

import java.util.List;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.QuorumOverride;

/**
 * An override of lost quorum, with the rule for when the console allows it. The override fences, so it is
 * safe while the absent nodes stay off. The rule keeps a minority from switching off a working cluster.
 *
 * @param blockedBy  the nodes that have power and may be running the services
 * @param unverified the nodes that may be running the services, and whose power only a person can tell
 */
record OverridePlan(String node, long epoch, int votes, List<Absent> switchedOff, boolean stayOff, String risk,
        List<String> blockedBy, List<String> unverified) {
    /** An absent node. It is {@code reached} if its ricci answers, else {@code on}, {@code off} or {@code unknown}. */
    record Absent(String node, String state) {
        /** From all the answers of fence devices. One of two power supplies is enough to run. */
        static Absent of(String node, List<NodeAgents.Power> answers) {
            var states = answers.stream().filter(one -> one.node().equals(node)).map(NodeAgents.Power::state)
                    .filter(state -> !state.equals("unasked")).distinct().toList();
            return new Absent(node, states.contains("on") ? "on" : states.equals(List.of("off")) ? "off" : "unknown");
        }
    }

    /** The plan that a user has accepted, and the nodes that the user knows to be off. */
    record Confirmation(String node, long epoch, List<String> seenOff) {}

    /** With {@code minority}, the nodes that the console cannot reach have enough votes for quorum. */
    static OverridePlan of(String node, QuorumOverride effect, List<Absent> absent, boolean minority) {
        var doubtful = minority ? absent : List.<Absent>of();
        return new OverridePlan(node, effect.epoch(), effect.votes(), absent, effect.stayOff(), effect.risk(),
                inState(doubtful, "on"), inState(doubtful, "unknown"));
    }

    private static List<String> inState(List<Absent> nodes, String state) {
        return nodes.stream().filter(one -> one.state().equals(state)).map(Absent::node).toList();
    }

    void require(Confirmation confirmation) {
        if (!confirmation.node().equals(node) || confirmation.epoch() != epoch) {
            throw QuorumOverride.outdated();
        }
        if (!blockedBy.isEmpty()) {
            throw new ApiException(409, "may-be-running", "the power is on for " + String.join(", ", blockedBy)
                    + ", where services may be running; run clustat there");
        }
        if (!confirmation.seenOff().containsAll(unverified)) {
            throw new ApiException(409, "unverified", "nothing is known of " + String.join(", ", unverified)
                    + "; make sure that the power is off there, and confirm that");
        }
    }
}
