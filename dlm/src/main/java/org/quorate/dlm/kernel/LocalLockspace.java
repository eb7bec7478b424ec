package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.dlm.kernel.KernelEffect.Verdict;
import org.quorate.dlm.range.RangeEffect;
import org.quorate.dlm.range.RangeLocks;
import org.quorate.dlm.range.Term;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.time.Moment;

/** One lockspace of this node's kernel, from its mount to its unmount. It does what its agreement asks for. */
final class LocalLockspace {
    /** A mount cannot be interrupted, so it fails if it has no prospect of joining for this long. */
    static final Duration MOUNT_LIMIT = Duration.ofSeconds(60);

    /** The stages in their order. Only a candidate can go back. */
    enum Stage {
        /** The mount waits for an epoch in which it can join. */
        WAITING,
        /** It counts as state of this node, and waits until cmand has confirmed that. */
        HOLDING,
        /** It has sent {@code Join} in this epoch. */
        CANDIDATE,
        /** Other nodes may have started with it. */
        MEMBER,
        /** It is a member whose unmount has begun. */
        LEAVING,
        /** It is stopped for good, and has sent {@code Leave} in this epoch. */
        LEFT,
        /** The kernel has its last answer. */
        ENDED
    }

    private final String name;
    private final int id;
    private final long number;
    private final ControllerContext context;
    private final KernelPeers peers;
    private final RecoveryWatch recovery;
    private final DiskWatch disk;
    private final RangeLocks ranges;
    private Stage stage = Stage.WAITING;
    /** The members of the latest start; empty before the first. */
    private List<MountId> list = List.of();
    /** The nodes that were in an earlier list, and are not in {@link #list}. */
    private final SortedSet<NodeId> dropped = new TreeSet<>();
    /** Those of {@link #list} and of all later changes for which it has stopped, unless they have unmounted since. */
    private final Set<MountId> partners = new HashSet<>();
    /** Whether the latest order to the kernel was a start. */
    private boolean running;
    /** The latest change for which it has said that it is stopped. */
    private Optional<Term> stoppedFor = Optional.empty();
    /** The term in which POSIX locks are granted; present only while it is {@link #running}. */
    private Optional<Term> granting = Optional.empty();
    /** The change that a candidate saw last. Another one means that mounts before it are being served. */
    private int changeSeen;
    /** When a mount that is no member yet fails. */
    private Moment deadline;

    LocalLockspace(String name, long number, ControllerContext context, KernelPeers peers) {
        this.name = name;
        id = KernelStatus.idOf(name);
        this.number = number;
        this.context = context;
        this.peers = peers;
        recovery = new RecoveryWatch(name, context);
        disk = new DiskWatch(name, number, context);
        ranges = new RangeLocks(context.self(), RangeLocks.LIMIT);
        deadline = context.now().plus(MOUNT_LIMIT);
    }

    /** Follows a new epoch, before the report. */
    void install() {
        stopRanges();
        disk.install();
        switch (stage) {
            case WAITING, ENDED -> { /* it has no part in the lockspace */ }
            case HOLDING, CANDIDATE -> {
                stage = context.mayChange() ? Stage.HOLDING : Stage.WAITING;
                if (stage == Stage.WAITING) {
                    context.locks().release(name);
                }
            }
            case MEMBER, LEAVING -> list.stream().filter(member -> !member.isIn(context.epoch())).findFirst()
                    .ifPresent(member -> stop(context.namesOf(List.of(member.node())).getFirst() + " is gone"));
            case LEFT -> endUnmount();
        }
    }

    /** Its part of the report; empty unless it is a member. */
    Optional<KernelMessage.Membership> membership() {
        return Optional.of(new KernelMessage.Membership(name, mount(), running ? list : List.of()))
                .filter(_ -> stage == Stage.MEMBER || stage == Stage.LEAVING);
    }

    /** Takes every step that is possible now. */
    void advance() {
        if (!context.isAgreed()) {
            return;
        }
        var agreement = agreement();
        if (isJoining()) {
            join(agreement);
        }
        partners.removeIf(partner -> context.hasControllerOf(partner) && !agreement.has(partner));
        // While a change is held up, the others still need the locks that a running lockspace masters.
        if (stage == Stage.LEAVING && (!running || mayChange())) {
            stop("it is being unmounted");
            stage = Stage.LEFT;
            context.say(new KernelMessage.Leave(name, mount()));
        }
        if (stage == Stage.MEMBER || stage == Stage.LEAVING) {
            follow(agreement);
            disk.advance(agreement);
        }
        if (stage == Stage.LEFT && !agreement.has(mount()) && !(agreement.isChanging() && mayChange())) {
            endUnmount();
        }
    }

    /** A change that neither adds a mount nor drops a failed one gives no lock away, so it needs no quorum. */
    boolean mayChange() {
        return context.mayChange() || !list.isEmpty() && partners.equals(Set.copyOf(agreement().members()));
    }

    private void join(LockspaceAgreement agreement) {
        if (stage == Stage.WAITING && context.mayChange() && context.locks().knowsLockspaces()) {
            if (context.locks().hasLockspace(name)) {
                refuse(Verdict.NAME_IN_USE, "a program has a lockspace of that name open in dlmd itself");
                return;
            }
            stage = Stage.HOLDING;
            context.locks().retain(name);
        }
        if (stage == Stage.HOLDING && context.locks().isStateHeld()) {
            stage = Stage.CANDIDATE;
            changeSeen = agreement.change();
            context.say(new KernelMessage.Join(name, mount()));
        }
        if (stage == Stage.CANDIDATE && agreement.has(mount())) {
            stage = Stage.MEMBER;
            context.add(new KernelEffect.Identify(name, id));
        } else if (stage == Stage.CANDIDATE && changeSeen != agreement.change()) {
            changeSeen = agreement.change();
            deadline = context.now().plus(MOUNT_LIMIT);
        }
    }

    private void follow(LockspaceAgreement agreement) {
        var term = new Term(context.epoch().number(), agreement.change());
        if (agreement.isChanging()) {
            stopRanges();
            if (mayChange() && !stoppedFor.equals(Optional.of(term))) {
                stoppedFor = Optional.of(term);
                partners.addAll(agreement.members());
                stop("its members change");
                peers.introduce(agreement.members());
                context.say(new KernelMessage.Stopped(name, agreement.change()));
            }
            return;
        }
        if (!running) {
            assert stoppedFor.equals(Optional.of(term)) : name + " would start without a change";
            start(agreement.members());
        }
        if (!granting.equals(Optional.of(term))) {
            granting = Optional.of(term);
            carryOut(ranges.run(term, agreement.nodes()));
        }
    }

    private void stop(String why) {
        stopRanges();
        if (running) {
            running = false;
            recovery.stopped();
            context.add(new KernelEffect.Stop(name));
            log("is stopped: " + why);
        }
    }

    private void stopRanges() {
        granting = Optional.empty();
        ranges.stop();
    }

    private void start(List<MountId> members) {
        boolean first = list.isEmpty();
        assert members.stream().allMatch(member -> list.contains(member) || !nodes().contains(member.node()))
                : "a start of " + name + " would replace a mount by a later one of the same node";
        dropped.addAll(nodes());
        list = members;
        partners.retainAll(members);
        nodes().forEach(dropped::remove);
        running = true;
        peers.reconnect(members);
        context.add(new KernelEffect.Start(name, nodes(), List.copyOf(dropped)));
        recovery.started();
        log("starts with " + String.join(", ", context.namesOf(nodes())));
        if (first) {
            context.add(new KernelEffect.Answer(name, Verdict.DONE));
        }
    }

    void beginUnmount() {
        if (stage == Stage.MEMBER) {
            stage = Stage.LEAVING;
        }
    }

    private void endUnmount() {
        stage = Stage.ENDED;
        carryOut(ranges.leave());
        context.add(new KernelEffect.Forget(name));
        context.add(new KernelEffect.Answer(name, Verdict.DONE));
        context.add(new KernelEffect.Confirm(new KernelEvent.Unmounted(name)));
        log("is unmounted");
    }

    /** Fails a mount that is no member yet. No node has started with it, because it has never said that it stopped. */
    void refuse(Verdict verdict, String why) {
        assert isJoining() : name + " is refused as " + stage;
        if (stage == Stage.CANDIDATE) {
            context.say(new KernelMessage.Leave(name, mount()));
        }
        if (stage != Stage.WAITING) {
            context.locks().release(name);
        }
        stage = Stage.ENDED;
        context.add(new KernelEffect.Answer(name, verdict));
        context.add(new KernelEffect.Log(true, "the mount of lockspace " + name + " has failed: " + why));
    }

    void carryOut(List<RangeEffect> effects) {
        effects.forEach(effect -> context.add(switch (effect) {
            case RangeEffect.Send(var to, var message) -> new KernelEffect.SendRange(to, name, message);
            case RangeEffect.Answer(var answer) -> new KernelEffect.AnswerRange(answer);
        }));
    }

    private void log(String what) {
        context.add(new KernelEffect.Log(false, "the kernel's lockspace " + name + " " + what));
    }

    boolean isJoining() {
        return stage == Stage.WAITING || stage == Stage.HOLDING || stage == Stage.CANDIDATE;
    }

    boolean isOverdue() {
        return isJoining() && !context.now().isBefore(deadline);
    }

    /**
     * Whether a node can be added now. The kernel must have finished dropping its earlier mount: it can overlook a
     * node that is dropped and added by the same start, and would then keep that node's old locks.
     */
    boolean hasRoomFor(NodeId node) {
        return stage == Stage.MEMBER && running && !recovery.isUnderWay() && !agreement().isChanging()
                && !nodes().contains(node);
    }

    /** Whether this node's kernel has, or is about to have, a connection to a node for this lockspace. */
    boolean isSharedWith(NodeId node) {
        return !isJoining() && (nodes().contains(node) || agreement().nodes().contains(node));
    }

    LockspaceAgreement agreement() {
        return context.agreements().of(name);
    }

    /** The nodes of the latest start. */
    List<NodeId> nodes() {
        return list.stream().map(MountId::node).toList();
    }

    String name() {
        return name;
    }

    int id() {
        return id;
    }

    MountId mount() {
        return new MountId(context.self(), context.incarnation(), number);
    }

    Stage stage() {
        return stage;
    }

    boolean isRunning() {
        return running;
    }

    RecoveryWatch recovery() {
        return recovery;
    }

    DiskWatch disk() {
        return disk;
    }

    RangeLocks ranges() {
        return ranges;
    }
}
