package org.quorate.config.edit;

/** The settings of a new cluster, whether {@code quorate setup} or the console creates it. */
public final class ClusterDefaults {
    /** Unicast works in every network. */
    public static final String TRANSPORT = "udpu";

    private ClusterDefaults() {}

    /** The element {@code cman}. Two nodes without a third vote need two-node mode. */
    public static NewElement cman(String transport, int nodes, boolean thirdVote) {
        var cman = NewElement.of("cman").with("transport", transport);
        return nodes == 2 && !thirdVote ? cman.with("two_node", "1").with("expected_votes", "1") : cman;
    }

    /** The element {@code rm}: a failed stop does not wait for a person, and orders outlast a stop of all nodes. */
    public static NewElement rm() {
        return NewElement.of("rm").with("stop_failure", "fence").with("keep_orders", "1")
                .with(NewElement.of("failoverdomains")).with(NewElement.of("resources"));
    }
}
