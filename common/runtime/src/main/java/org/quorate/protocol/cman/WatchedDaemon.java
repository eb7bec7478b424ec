package org.quorate.protocol.cman;

import java.util.Locale;

/** A daemon that cmand watches. qdiskd is not among them: its heartbeats on the disk are judged by the other nodes. */
public enum WatchedDaemon {
    CCSD, FENCED, DLMD, RGMANAGER;

    /** The name of its program. */
    public String program() {
        return name().toLowerCase(Locale.ROOT);
    }
}
