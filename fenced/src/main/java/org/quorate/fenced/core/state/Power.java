package org.quorate.fenced.core.state;

/** A node's power state according to its fence device. */
public enum Power {
    /** It has power, or access to what nodes share: it may be alive. */
    ON,
    /** It is cut off already. */
    OFF,
    /** The device does not answer, or cannot be asked. */
    UNKNOWN
}
