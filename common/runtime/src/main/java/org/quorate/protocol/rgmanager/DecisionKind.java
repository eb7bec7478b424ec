package org.quorate.protocol.rgmanager;

import org.quorate.wording.Phrase;

/** The meaning of a decision about a service for the cluster's health. It is set where the decision is made. */
public enum DecisionKind {
    START,
    /** The service is stopped to recover it. */
    FAILURE,
    /** An instance or a resource has failed, and is recovered by itself. */
    PART_FAILURE,
    /** Its recovery policy disables the service. */
    GIVE_UP,
    /** An administrator disables it. */
    DISABLE,
    /** An administrator has taken note of its failures. */
    RESET,
    OTHER;

    /** The reason of a decision that a command has asked for. */
    public static final String BY_COMMAND = Phrase.BY_COMMAND.mark();
}
