package org.quorate.event;

/** The kinds of fence methods, by what their "on" and "off" say about the machine. The later ones say less. */
public enum DeviceKind {
    /** It knows whether the machine itself is on, as a management board does. */
    BOARD,
    /** It knows whether the machine is on, but calls a suspended one off, as some hypervisors do. */
    SUSPENDING,
    /** It switches the mains, and also says "on" of a machine that has switched itself off. */
    OUTLET,
    /** It cuts storage or a network, and says nothing about the machine. */
    ACCESS,
    /** It only waits for the message of the kernel that writes a crash dump. */
    CRASH_DUMP
}
