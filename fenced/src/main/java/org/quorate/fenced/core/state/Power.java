package org.quorate.fenced.core.state;

/** What a victim's fence device says of it. */
public enum Power {
    /** It has power, or access to what nodes share: it may be alive. */
    ON,
    /** It is cut off already. */
    OFF,
    /** The device does not answer, or cannot be asked. */
    UNKNOWN
}
