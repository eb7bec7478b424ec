package org.quorate.protocol.kernel;

import java.util.List;

/**
 * The part of a node's {@link KernelStatus} that is not in order, in a form that other nodes can read.
 *
 * @param trouble  why its controller is not running, with the remedy; empty while it runs
 * @param journals of the file systems that have got journals since its mount
 */
public record KernelReport(String trouble, List<Waiting> waiting, List<KernelStatus.Journals> journals) {
    /** A node where nothing waits, or which does not use the kernel's lock manager. */
    public static final KernelReport NONE = new KernelReport("", List.of());

    /** The report of a node that knows all journals. */
    public KernelReport(String trouble, List<Waiting> waiting) {
        this(trouble, waiting, List.of());
    }

    public KernelReport {
        waiting = List.copyOf(waiting);
        journals = journals == null ? List.of() : List.copyOf(journals);
    }

    /**
     * A lockspace that is frozen, or a mount that waits.
     *
     * @param mountPoint empty if it is not mounted yet, or is no file system
     * @param frozen     false while the node is still joining it
     * @param awaited    the names of the nodes that it waits for, if any are known
     * @param sinceMs    wall-clock time
     * @param lasting    whether it had waited for longer than an ordinary change takes when its node looked
     */
    public record Waiting(String lockspace, String mountPoint, boolean frozen, KernelStatus.Wait reason,
            List<String> awaited, long sinceMs, boolean lasting) {
        public Waiting {
            awaited = List.copyOf(awaited);
        }
    }
}
