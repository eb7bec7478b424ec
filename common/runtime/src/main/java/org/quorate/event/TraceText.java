package org.quorate.event;

/** What a node has noticed about itself, in words. */
final class TraceText {
    private TraceText() {}

    /** Without the detail. */
    static String of(ClusterEvent.Noticed noticed) {
        long amount = noticed.amount();
        String subjects = String.join(", ", noticed.subjects());
        String time = amount == 0 ? "" : " for " + EventText.time(amount) + (noticed.lasting() ? " or more" : "");
        return switch (noticed.trace()) {
            case PAUSED -> "this node stood still" + time;
            case NO_HEARTBEATS -> "cmand sent no heartbeats" + time + ", while other programs ran";
            case DAEMON_SILENT -> subjects + (noticed.lasting() ? " does not answer" : " is no longer awaited");
            case NOT_HEARD -> "this node did not hear " + subjects + time;
            case LINK_DOWN -> subjects + " had no link" + time;
            case CLOCK_JUMPED -> "the clock jumped forward by " + EventText.time(amount);
            case SYSTEM_DISK_FAILED -> "the system disk took no writes" + time;
            case QUORUM_DISK_FAILED -> "the quorum disk did not work" + time;
            case STOLEN_TIME -> "the hypervisor withheld up to " + amount + " % of the processor time";
            case CPU_PRESSURE -> "tasks waited for a processor up to " + amount + " % of the time";
            case MEMORY_PRESSURE -> "tasks waited for memory up to " + amount + " % of the time";
            case IO_PRESSURE -> "tasks waited for I/O up to " + amount + " % of the time";
            case OOM_KILLS -> "the OOM killer ended " + amount + (amount == 1 ? " process" : " processes");
            case GAUGE_MISSING -> "the kernel has no " + subjects + ", so overload is not recorded";
            case RESET_FOR_STOP -> "this node reset itself after a failed stop";
            case RESET_FOR_DISK -> "this node reset itself after losing the quorum disk";
            case RESET -> "this node reset itself";
            case RECORD_ENDED -> "this node's own record breaks off here";
            case BOOTED -> "this node booted";
            case PANIC -> "the kernel crashed";
            case OOPS -> "the kernel recorded an error";
            case WATCHDOG_RESET -> subjects + " says that it has reset this node";
        };
    }
}
