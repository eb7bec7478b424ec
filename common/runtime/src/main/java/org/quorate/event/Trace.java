package org.quorate.event;

/** What a node can notice about itself. Unless a constant says otherwise, its amount is a length in milliseconds. */
public enum Trace {
    /** None of its programs ran, as far as ccsd can tell. */
    PAUSED,
    /** cmand sent no heartbeats while ccsd ran. */
    NO_HEARTBEATS,
    /** The daemon that is the subject gave cmand no pulse. */
    DAEMON_SILENT,
    /** cmand ran, and did not hear the members that are the subjects. */
    NOT_HEARD,
    /** The interface that is the subject had no carrier. */
    LINK_DOWN,
    /** The wall clock was set forward by the amount, as it is after a pause that a virtual machine has not felt. */
    CLOCK_JUMPED,
    /** Writes to the state folder failed or hung. */
    SYSTEM_DISK_FAILED,
    /** Its I/O on the quorum disk failed or hung. */
    QUORUM_DISK_FAILED,
    /** The highest percentage of its processor time that a hypervisor gave to others. */
    STOLEN_TIME,
    /** The highest percentage of time in which some task waited for a processor. */
    CPU_PRESSURE,
    /** The highest percentage of time in which some task waited for memory. */
    MEMORY_PRESSURE,
    /** The highest percentage of time in which some task waited for I/O. */
    IO_PRESSURE,
    /** The number of processes that the kernel killed for lack of memory. */
    OOM_KILLS,
    /** Its kernel lacks the gauge that is the subject, so the record cannot show such a pressure. No amount. */
    GAUGE_MISSING,
    /** It reset itself because a resource could not be stopped. No amount. */
    RESET_FOR_STOP,
    /** It reset itself because it had lost the quorum disk. No amount. */
    RESET_FOR_DISK,
    /** It reset itself for another reason. No amount. */
    RESET,
    /** Its record of an earlier boot ends here, and ccsd had not been stopped. The amount is how long ccsd had run. */
    RECORD_ENDED,
    /** The machine began to boot. No amount. */
    BOOTED,
    /** The kernel has left the record of a panic, or a dump. No amount. */
    PANIC,
    /** The kernel has left the record of an error that it may have survived. No amount. */
    OOPS,
    /** The watchdog that is the subject says that it caused the boot. No amount. */
    WATCHDOG_RESET
}
