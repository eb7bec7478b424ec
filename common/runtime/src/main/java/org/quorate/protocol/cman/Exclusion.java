package org.quorate.protocol.cman;

import java.util.List;

/**
 * Nodes that an override leaves out, and that could start a cluster of their own by their older voting records.
 *
 * @param harm  what they do if they start without a link to the members
 * @param nodes their names; at least one
 */
public record Exclusion(Stage stage, Harm harm, List<String> nodes) {
    /** The advice that goes with every warning of an exclusion. */
    public static final String PREVENTION =
            "To rule that out in future, set wait_for_all=\"1\" in <cman> on all nodes.";

    public Exclusion {
        nodes = List.copyOf(nodes);
    }

    /** Whether the override has been given. */
    public enum Stage {
        /** The members have no quorum, and an override would have this result. */
        PLANNED,
        /** The nodes have been left out, and have not been members since. */
        IN_FORCE
    }

    /** The result of a start without the members. */
    public enum Harm {
        /** They fence nobody, so the services run twice. */
        RUN_TWICE,
        /** They switch the members off. They wait for the members' data only if those still have power. */
        TAKE_OVER
    }

    /** The risk as a sentence. */
    public String warning() {
        return "If started without a link to this node, as after a power cut, " + String.join(", ", nodes) + " "
                + switch (harm) {
                    case RUN_TWICE -> "would run the services twice.";
                    case TAKE_OVER -> "would switch this node off and take over. They would go on with older data if"
                            + " this node is off by then, or if post_join_delay is set.";
                };
    }
}
