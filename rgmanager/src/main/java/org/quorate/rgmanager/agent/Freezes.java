package org.quorate.rgmanager.agent;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;

/**
 * The times in which a lockspace of this node's kernel grants no locks, so that programs hang on GFS2 or shared LVM.
 * That lasts until a failed node is fenced. A survivor whose calls failed meanwhile would be fenced too. It is not
 * known which programs use those files, so a freeze excuses all. Any thread may ask.
 *
 * @param status empty without a living dlmd that serves the kernel
 */
public record Freezes(Supplier<Optional<KernelStatus>> status) {
    /** For a node without the kernel's lock manager. */
    public static final Freezes NONE = new Freezes(Optional::empty);

    /** Each mount on another node is a short freeze, so one that is retried for ever must not excuse a call as long. */
    static final int MOST_EXCUSES = 3;

    /** A disk that hangs on some nodes only has had them fenced by then. One that hangs on all may never return. */
    private static final Duration LONGEST_DISK_EXCUSE = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);

    public static Freezes of(Paths paths) {
        return new Freezes(() -> KernelStatusFile.read(paths));
    }

    /** These without the waits for quorum, which may never end. */
    Freezes withQuorum() {
        return without(one -> one.waits() == KernelStatus.Wait.QUORUM);
    }

    /** Those that excuse a check. During a long hang of the disk, the services that do not use it must be recovered. */
    public Freezes forChecks() {
        return without(one -> one.waits() == KernelStatus.Wait.DISK
                && System.nanoTime() - one.sinceNanos() > LONGEST_DISK_EXCUSE.toNanos());
    }

    private Freezes without(Predicate<KernelStatus.Lockspace> ignored) {
        return new Freezes(() -> Optional.of(new KernelStatus("",
                lockspaces().stream().filter(ignored.negate()).toList())));
    }

    /** Whether files are frozen, or have been after this moment of {@link System#nanoTime}. */
    public boolean anySince(long nanos) {
        return isFrozen() || thawAfter(nanos).isPresent();
    }

    /** Returns when no files are frozen, or dlmd has ended. */
    public void awaitThaw() throws InterruptedException {
        while (isFrozen()) {
            Thread.sleep(POLL);
        }
    }

    /** An overdue replay excuses nothing, since a stop that fails and a reboot are its only cure. */
    boolean isFrozen() {
        return lockspaces().stream().anyMatch(one -> one.isFrozen() && one.waits() != KernelStatus.Wait.JOURNAL);
    }

    /** When a lockspace last began to run or to wait, if that was after this moment. */
    OptionalLong thawAfter(long nanos) {
        return lockspaces().stream().filter(one -> one.role() != KernelStatus.Role.JOINING)
                .mapToLong(KernelStatus.Lockspace::sinceNanos).filter(since -> since - nanos > 0).max();
    }

    private List<KernelStatus.Lockspace> lockspaces() {
        return status.get().map(KernelStatus::lockspaces).orElse(List.of());
    }
}
