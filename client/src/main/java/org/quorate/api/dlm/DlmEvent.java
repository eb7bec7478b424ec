package org.quorate.api.dlm;

/** An unsolicited message from dlmd. */
public sealed interface DlmEvent {
    /**
     * Somebody waits for what this client holds.
     *
     * @param lock the client's number of its lock
     * @param mode what is waited for
     */
    record Blocking(int lock, LockMode mode) implements DlmEvent {}

    /** The node has no quorum. Sent only after {@link DlmRequest.WatchQuorum}. */
    record QuorumLost() implements DlmEvent {}
}
