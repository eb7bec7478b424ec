package org.quorate.rgmanager.core.lifecycle;

/** The phases of a manager, from its start to its end. */
public enum Phase {
    /** The manager is finding out what its predecessor left on this node, or is stopping that. */
    CLEANING,
    /** The manager waits for quorum and for the fence domain. */
    WAITING,
    /** The manager has asked to join the others. */
    JOINING,
    /** The manager has joined the others. */
    MEMBER,
    /** The manager is stopping all services, because quorum is lost. */
    EMERGENCY,
    /** The manager is stopping its services in order to end. */
    LEAVING,
    /** The manager has ended. */
    ENDED
}
