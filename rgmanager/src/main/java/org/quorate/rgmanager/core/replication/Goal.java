package org.quorate.rgmanager.core.replication;

import java.util.List;

/**
 * What a plan is to achieve, beyond making the service run where it should.
 *
 * @param primary what becomes of a working primary
 * @param restart the nodes whose instances are restarted although they work
 * @param target  the node to promote if it is a candidate; 0 for the best
 * @param why     for the log; empty if there is no such goal
 */
record Goal(Primary primary, List<Integer> restart, int target, String why) {
    static final Goal NONE = new Goal(Primary.STAYS, List.of(), 0, "");

    /** The fate of the primary. */
    enum Primary {
        STAYS,
        /** It is demoted, and promoted again where it was. */
        RESTARTS,
        MOVES,
        /** Everything stops. */
        ENDS
    }

    static Goal of(Primary primary, int target, String why) {
        return new Goal(primary, List.of(), target, why);
    }
}
