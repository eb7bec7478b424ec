package org.quorate.rgmanager.core.tree;

/** How much of a resource this node may have started since its last successful stop. It decides what a stop proves. */
public enum Footprint {
    /** Nothing, as far as this rgmanager knows. */
    NONE,
    /** Nothing for certain: the last start of its service did not reach it, or found it not installed. */
    SKIPPED,
    /** Perhaps something: its start failed, or a check found it running. */
    POSSIBLE,
    /** It was started, or adopted from an earlier rgmanager. Failed checks and failed stops do not change that. */
    STARTED;

    /** Whether something of it may have to be stopped. */
    public boolean mayRun() {
        return this == POSSIBLE || this == STARTED;
    }
}
