package org.quorate.event.loss;

/** What an administrator should do after the loss of a node. */
public enum Advice {
    CHECK_POWER("Check the power supply of NODE, and the log of its management board or hypervisor."),
    CHECK_SHARED("Check what all nodes depend on: the room's power, a UPS, a chassis or a hypervisor."),
    FIND_PAUSE("Look for a snapshot, a backup or a migration of NODE at that time, and for swapping. If such pauses"
            + " cannot be avoided, raise the token timeout."),
    CHECK_NETWORK("Check the cables, switches and firewalls between NODE and the others. A second link outlasts the"
            + " loss of one."),
    READ_CRASH("On NODE, read the kernel's last messages in /var/crash or /var/lib/systemd/pstore. Without a dump, try"
            + " journalctl -k -b -1."),
    READ_LOGS("On NODE, read the daemons' logs in /var/log/cluster. 'quorate report' collects them."),
    CHECK_STORAGE("Check the disks of NODE and its paths to the storage."),
    REPAIR_STOP("Find out why the stop failed, or the next one will cost a node too. 'quorate history' has the agent's"
            + " error."),
    ADD_MEMORY("NODE was short of memory. Limit what used it, or add some."),
    RELIEVE_HOST("The hypervisor of NODE was short of processor time. Reserve some for NODE."),
    ENABLE_PRESSURE("Boot NODE with psi=1, so that its record shows a lack of memory, processors or I/O."),
    BRING_BACK("Ask again once NODE is back: its own record may say more."),
    KEEP_CRASHES("Enable pstore or kdump on NODE, so that a kernel failure leaves a record.");

    private final String text;

    Advice(String text) {
        this.text = text;
    }

    /** Whole sentences about a node. */
    public String text(String node) {
        return text.replace("NODE", node);
    }
}
