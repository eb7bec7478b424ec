package org.quorate.fencing;

/** How long a fence agent waits for a device that does not answer. A dead device and a slow one look alike at first. */
public enum Pace {
    /** As long as under Pacemaker. */
    PATIENT,
    /** For the agent's own short login timeout, because another method or another member may get through sooner. */
    HURRIED
}
