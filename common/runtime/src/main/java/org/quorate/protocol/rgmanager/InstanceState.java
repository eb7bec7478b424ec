package org.quorate.protocol.rgmanager;

import java.util.Locale;

/** The state of the instance of a service on one node. It travels as text, so a newer release may add one. */
public enum InstanceState {
    /** Running as the primary. */
    PRIMARY,
    /** Running in a service with a primary, and not promoted. */
    REPLICA,
    /** Running in a service without a primary. */
    STARTED,
    /** Its start is going on. */
    STARTING,
    /** Its stop is going on. */
    STOPPING,
    /** Not running. */
    STOPPED,
    /** It has failed, and is not started again until its failure is cleared or expires. */
    FAILED,
    /** Its node is not fenced yet, or has no rgmanager. */
    UNKNOWN;

    /** As in {@code clustat}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
