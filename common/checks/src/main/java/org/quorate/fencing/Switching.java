package org.quorate.fencing;

import org.quorate.fencing.StatusCheck.State;

/**
 * How a device is switched whose method would reboot the node. "Off" from an agent means "not running now": the machine
 * may be suspended, and switching it on would resume services that run elsewhere by then.
 */
public enum Switching {
    /** By the agent's own {@code reboot}, which switches on whatever it finds. */
    REBOOT,
    /** By {@code off}; {@code on} follows once all devices are off. */
    OFF_THEN_ON,
    /** By {@code off} alone. */
    OFF_ONLY;

    /**
     * Chooses one.
     *
     * @param before what the device said of the node before fencing switched it
     * @param whole  whether the reboot need not be split for the sake of other devices
     */
    public static Switching of(State before, boolean whole) {
        return switch (before) {
            case ON, UNASKED -> whole ? REBOOT : OFF_THEN_ON;
            // The answer to "off" may still show that the node was off already.
            case UNKNOWN -> OFF_THEN_ON;
            case OFF -> OFF_ONLY;
        };
    }

    /**
     * Whether a machine may still have its memory after a successful {@code off}; see {@link SavedMemory}.
     *
     * @param callsSuspendedOff whether the agent is known to call a suspended machine off
     * @param cutRunning        whether that very {@code off} found the machine running. An earlier "on" proves nothing:
     *                          libvirt says so while it saves a machine
     */
    public static boolean leavesMemory(boolean callsSuspendedOff, boolean cutRunning) {
        return callsSuspendedOff && !cutRunning;
    }
}
