package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.dlm.kernel.KernelEffect.Verdict;
import org.quorate.dlm.kernel.LocalLockspace.Stage;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.time.Moment;

/** The controller of one node's kernel: mounts, unmounts and the other controllers' messages come in, orders go out. */
public final class KernelLockspaces {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration DISK_LOOK = Duration.ofSeconds(2);

    private final ControllerContext context;
    private final KernelPeers peers;
    private final Admissions admissions;
    private final StatusBoard board;
    /** By name; between events, none has ended. */
    private final SortedMap<String, LocalLockspace> lockspaces = new TreeMap<>();
    /** The number of the latest mount. It is a time, so that a restarted dlmd repeats none. */
    private long lastMount;
    /** Whether a LookDue timer is pending; there is at most one. */
    private boolean looking;
    /** The same for a DisksDue timer. */
    private boolean watchingDisks;
    /** Whether dlmd is about to end; never reset. */
    private boolean closing;

    /** A controller whose kernel has no lockspace yet. */
    public KernelLockspaces(NodeId self, LockManager locks) {
        context = new ControllerContext(self, locks);
        peers = new KernelPeers(context);
        admissions = new Admissions(context);
        board = new StatusBoard(context);
    }

    /** Takes a new epoch, which the {@link LockManager} has already. */
    public List<KernelEffect> install(Epoch epoch, Moment now) {
        context.begin(now);
        context.install(epoch);
        admissions.install();
        lockspaces.values().forEach(LocalLockspace::install);
        peers.install();
        if (context.takesPart()) {
            context.say(new KernelMessage.Report(KernelMessage.Report.RULES,
                    lockspaces.values().stream().flatMap(local -> local.membership().stream()).toList()));
        }
        return review(now);
    }

    /** Takes one event; gives back what is to be done, in this order. */
    public List<KernelEffect> on(KernelEvent event, Moment now) {
        context.begin(now);
        switch (event) {
            case KernelEvent.MountBegan(var name) -> beginMount(name);
            case KernelEvent.UnmountBegan(var name, boolean withdrawn) -> beginUnmount(name, withdrawn);
            case KernelEvent.Unmounted(var name) -> context.locks().release(name);
            case KernelEvent.Told(long epoch, var from, var message) -> hear(epoch, from, message);
            case KernelEvent.PortTested test -> admissions.tested(test);
            case KernelEvent.RecoveryRead read -> find(read.lockspace()).ifPresent(one -> one.recovery().read(read));
            case KernelEvent.LookDue() -> look();
            case KernelEvent.DisksDue() -> {
                watchingDisks = false;
                members().forEach(local -> local.disk().look());
            }
            case KernelEvent.DiskRead read -> find(read.lockspace()).ifPresent(local -> judgeDisks(local, read));
            case KernelEvent.Closing() -> closing = true;
            // POSIX locks are many, and change nothing else.
            case KernelEvent.RangeAsked(var request) -> {
                askRange(request);
                return context.drain();
            }
            case KernelEvent.RangeHeard(var from, var name, var message) -> {
                find(name).ifPresent(local -> local.carryOut(local.ranges().heard(from, message)));
                return context.drain();
            }
        }
        return review(now);
    }

    /** Takes every step that is possible. Call it also when an answer of the {@link LockManager} may have changed. */
    public List<KernelEffect> review(Moment now) {
        context.begin(now);
        peers.review();
        for (var local : lockspaces.values()) {
            if (closing && local.isJoining()) {
                local.refuse(Verdict.CLOSING, "dlmd is ending");
            }
            local.advance();
        }
        lockspaces.values().removeIf(local -> local.stage() == Stage.ENDED);
        boolean waits = admissions.advance(lockspaces.values())
                || lockspaces.values().stream().anyMatch(local -> local.isJoining() || local.recovery().freezesFiles());
        if (waits && !looking) {
            looking = true;
            context.add(new KernelEffect.WakeAt(now.plus(LOOK), new KernelEvent.LookDue()));
        }
        if (!watchingDisks && members().findAny().isPresent()) {
            watchingDisks = true;
            context.add(new KernelEffect.WakeAt(now.plus(DISK_LOOK), new KernelEvent.DisksDue()));
        }
        board.update(lockspaces.values());
        return context.drain();
    }

    private void beginMount(String name) {
        if (lockspaces.containsKey(name)) {
            return;
        }
        var twin = withId(KernelStatus.idOf(name));
        lastMount = Math.max(lastMount + 1, context.now().nanos());
        var local = new LocalLockspace(name, lastMount, context, peers);
        lockspaces.put(name, local);
        if (!name.matches("[ -~]+")) {
            local.refuse(Verdict.BAD_NAME, "its name has other characters than printable ASCII");
        } else if (twin.isPresent()) {
            local.refuse(Verdict.NAME_IN_USE, "its name has the same checksum as " + twin.get().name()
                    + "; rename one of them");
        }
    }

    private void beginUnmount(String name, boolean withdrawn) {
        if (withdrawn) {
            context.add(new KernelEffect.Abort("the file system " + name + " has withdrawn after an error, and its"
                    + " journal can be replayed only when this node is fenced"));
        } else {
            find(name).ifPresent(LocalLockspace::beginUnmount);
        }
    }

    private void hear(long epoch, NodeId from, KernelMessage message) {
        if (epoch != context.epoch().number() || !context.takesPart()) {
            return;
        }
        switch (message) {
            case KernelMessage.Report report -> context.agreements().hear(from, report);
            case KernelMessage.About about -> context.agreements().hear(from, about);
        }
    }

    private void look() {
        looking = false;
        for (var local : lockspaces.values()) {
            local.recovery().look();
            if (local.isOverdue()) {
                local.refuse(Verdict.TIMED_OUT, "after " + LocalLockspace.MOUNT_LIMIT.toSeconds() + " s, "
                        + LockspaceWait.of(local, context).line(context));
            }
        }
    }

    private Stream<LocalLockspace> members() {
        return lockspaces.values().stream().filter(local -> local.stage() == Stage.MEMBER);
    }

    /** Of two nodes that each hang on another disk, the lower stays. */
    private void judgeDisks(LocalLockspace local, KernelEvent.DiskRead read) {
        var overdue = local.disk().read(read, local.agreement());
        boolean healthy = members().noneMatch(one -> one.disk().hangs());
        overdue.stream().filter(node -> healthy || context.self().compareTo(node) < 0).findFirst().ifPresent(node -> {
            var names = context.namesOf(List.of(node, context.self()));
            context.add(new KernelEffect.RemoveNode(node, "the disk of " + local.name() + " has hung on "
                    + names.getFirst() + " for " + DiskWatch.LIMIT.toSeconds() + " s, while " + names.getLast()
                    + " reads it"));
        });
    }

    private void askRange(RangeRequest request) {
        var local = withId(request.lockspaceId());
        if (local.isPresent()) {
            local.get().carryOut(local.get().ranges().asked(request));
        } else if (request.wantsAnswer()) {
            context.add(new KernelEffect.AnswerRange(request.answered(-RangeRequest.ENOLCK)));
        }
    }

    private Optional<LocalLockspace> find(String name) {
        return Optional.ofNullable(lockspaces.get(name));
    }

    private Optional<LocalLockspace> withId(int id) {
        return lockspaces.values().stream().filter(local -> local.id() == id).findFirst();
    }

    /** Whether a mount waits for an answer of the {@link LockManager}. Cheap enough to ask after each event. */
    public boolean hasWaitingMount() {
        return looking && lockspaces.values().stream().anyMatch(LocalLockspace::isJoining);
    }

    /** The nodes whose kernels do not answer this one after a start, although their dlmds have agreed to it. */
    public List<NodeId> unreachable() {
        return peers.mayBeReconnecting() ? List.of() : lockspaces.values().stream()
                .flatMap(local -> local.recovery().unreachable().stream()).distinct().toList();
    }

    /** Whether a mount, a change or a POSIX lock would go on if the dlmd of this node were not silent. */
    public boolean isHeldUpBy(NodeId node) {
        return context.epoch().mayGrant() && lockspaces.values().stream().anyMatch(local ->
                context.agreements().unreported().contains(node) || local.ranges().awaited().contains(node)
                        || LockspaceWait.of(local, context).awaited().contains(node)
                        || local.recovery().isUnderWay() && local.nodes().contains(node));
    }
}
