package org.quorate.protocol.rgmanager;

/**
 * The instance of a service on one node.
 *
 * @param node  node id
 * @param state {@code primary} or {@code replica} while it runs in a service with a primary; otherwise
 *              {@code started}, {@code starting}, {@code stopping}, {@code stopped} or {@code failed}; {@code unknown}
 *              while its node is not fenced yet, or has no rgmanager
 * @param score its promotion score; empty if it has none
 * @param note  why it has failed or is stopped, or what its agent says of it; may be empty
 */
public record Instance(ServiceName service, int node, String state, String score, String note) {
    public Instance {
        score = score == null ? "" : score;
        note = note == null ? "" : note;
    }

    /** Whether it is known to run. */
    public boolean runs() {
        return is(InstanceState.PRIMARY) || is(InstanceState.REPLICA) || is(InstanceState.STARTED);
    }

    /** Whether it is in this state. */
    public boolean is(InstanceState one) {
        return one.text().equals(state);
    }
}
