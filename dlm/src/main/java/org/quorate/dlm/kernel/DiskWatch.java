package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.time.Moment;

/**
 * The disk under one lockspace of GFS2. A node whose disk hangs keeps its locks and its heartbeats, and so stops all
 * others. Each member therefore reads the disk without a lock, and tells the others while a read does not return.
 */
final class DiskWatch {
    /** A read that takes longer hangs. This is below the time limits of the agents, which then stand still. */
    static final Duration HANG = Duration.ofSeconds(5);
    /** A hang must last so long beside a node that reads the disk. It leaves multipath the time to change paths. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    private final String lockspace;
    private final long mount;
    private final ControllerContext context;
    /** By hanging node, the first of the reads that have all succeeded here since it said so in this epoch. */
    private final SortedMap<NodeId, Moment> witnessed = new TreeMap<>();
    /** When the read began that has not returned. */
    private Optional<Moment> reading = Optional.empty();
    /** Whether that read hangs. */
    private boolean hangs;
    /** The value of {@link #hangs} that the others have in this epoch. */
    private boolean told;
    /** The numbers of journals at the mount and now; empty until the mount has ended. */
    private Optional<KernelStatus.Journals> journals = Optional.empty();

    DiskWatch(String lockspace, long mount, ControllerContext context) {
        this.lockspace = lockspace;
        this.mount = mount;
        this.context = context;
    }

    void install() {
        told = false;
        witnessed.clear();
    }

    void look() {
        if (reading.isEmpty()) {
            reading = Optional.of(context.now());
            context.add(new KernelEffect.ReadDisk(lockspace, mount));
        } else if (!hangs && reading.get().plus(HANG).isBefore(context.now())) {
            hangs = true;
            witnessed.clear();
            context.add(new KernelEffect.Log(true, "the disk of " + lockspace + " hangs"));
        }
    }

    void advance(LockspaceAgreement agreement) {
        witnessed.keySet().retainAll(agreement.hanging());
        if (told != hangs && context.epoch().release() >= KernelMessage.DiskHangs.FIRST_RELEASE) {
            told = hangs;
            context.say(new KernelMessage.DiskHangs(lockspace, hangs));
        }
    }

    /** Takes the end of a read, and returns the nodes whose hang has outlasted the limit. */
    List<NodeId> read(KernelEvent.DiskRead read, LockspaceAgreement agreement) {
        if (read.mount() != mount) {
            return List.of();
        }
        var began = reading.orElseThrow();
        reading = Optional.empty();
        if (hangs) {
            hangs = false;
            context.add(new KernelEffect.Log(false, "the disk of " + lockspace + " no longer hangs"));
        }
        if (read.journals() > 0) {
            journals = Optional.of(new KernelStatus.Journals(lockspace,
                    journals.map(KernelStatus.Journals::known).orElse(read.journals()), read.journals()));
        }
        if (!read.succeeded()) {
            witnessed.clear();
            return List.of();
        }
        var others = agreement.hanging().stream().filter(node -> !node.equals(context.self())).toList();
        others.forEach(node -> witnessed.putIfAbsent(node, context.now()));
        return others.stream().filter(node -> witnessed.get(node).plus(LIMIT).isBefore(began)).toList();
    }

    boolean hangs() {
        return hangs;
    }

    /** The numbers of journals, if some were added after this mount. */
    Optional<KernelStatus.Journals> unknownJournals() {
        return journals.filter(count -> count.known() < count.present());
    }
}
