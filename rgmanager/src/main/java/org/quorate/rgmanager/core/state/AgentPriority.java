package org.quorate.rgmanager.core.state;

/** The place of an agent call in the {@link AgentQueue}, most urgent first. */
public enum AgentPriority {
    /** Stops and migrations. They never wait: without quorum, a stop that is late reboots the node. */
    AT_ONCE,
    /** Whatever brings back a service that has run before. */
    RECOVERY,
    /** The first start of a service. */
    START,
    /** The precautionary stop of a service that is not known to run here. */
    CLEANUP,
    /** Routine status checks. */
    CHECK
}
