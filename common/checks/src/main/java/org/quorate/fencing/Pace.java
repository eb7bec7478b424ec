package org.quorate.fencing;

import java.time.Duration;

/** How long a fence agent waits for a device that does not answer. A dead device and a slow one look alike at first. */
public enum Pace {
    /** As long as under Pacemaker. */
    PATIENT(Duration.ofSeconds(30)),
    /** For the agent's own short login timeout, because another method or another member may get through sooner. */
    HURRIED(Duration.ofSeconds(10));

    private final Duration queryLimit;

    Pace(Duration queryLimit) {
        this.queryLimit = queryLimit;
    }

    /** The limit of a status query beside a fencing. Without the answer, a reboot takes two logins instead of one. */
    Duration queryLimit() {
        return queryLimit;
    }
}
