package org.quorate.simulation.kernel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelEvent.RecoveryStage;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.kernel.KernelMount.Stage;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.time.Chance;

/** The lock manager and GFS2 in the kernel of one machine, from its boot until its power is cut. */
public final class SimulatedKernel {
    private static final Duration SLOWEST_STEP = Duration.ofMillis(400);

    private final Kernels all;
    private final SimulatedProcess process;
    private final Chance chance;
    private final DiskPath disk;
    /** By name, the mounts that have a lockspace. */
    private final SortedMap<String, KernelMount> mounts = new TreeMap<>();
    /** By node, the serial number of its address. */
    private final SortedMap<NodeId, Long> addresses = new TreeMap<>();
    private long lastAddress;
    /** Present while a dlmd has the monitor open. */
    private Optional<Consumer<KernelEvent>> controller = Optional.empty();
    /** The number of times that a running lockspace has been stopped. */
    private int stops;

    SimulatedKernel(Kernels all, SimulatedProcess process, Chance chance) {
        this.all = all;
        this.process = process;
        this.chance = chance;
        disk = new DiskPath(all.world().time()::now);
    }

    /** A dlmd takes control, and fails the mounts that an earlier one has left unanswered. */
    public void attach(SimulatedProcess dlmd, Consumer<KernelEvent> events) {
        assert !refusesController() : "a dlmd starts beside " + mounts.values();
        List.copyOf(mounts.values()).forEach(this::remove);
        addresses.clear();
        addresses.put(node(), ++lastAddress);
        controller = Optional.of(event -> dlmd.at(all.world().time().now(), () -> events.accept(event)));
        dlmd.whenEnded(() -> {
            controller = Optional.empty();
            mounts.values().forEach(this::stop);
        });
    }

    /** Whether it has a lockspace that an earlier dlmd may have started. */
    public boolean refusesController() {
        return mounts.values().stream().anyMatch(mount -> mount.id != 0);
    }

    /** Begins a mount. It fails at once without a dlmd. */
    public void mount(String name) {
        if (controller.isPresent() && !mounts.containsKey(name)) {
            say("mounts " + name);
            mounts.put(name, all.fileSystem(name).mount(this, name));
            controller.get().accept(new KernelEvent.MountBegan(name));
        }
    }

    /** Begins an unmount, which waits for the mount, for its programs, and for locks. */
    public void unmount(String name) {
        Optional.ofNullable(mounts.get(name)).ifPresent(this::unmount);
    }

    public void unmountAll() {
        List.copyOf(mounts.values()).forEach(this::unmount);
    }

    private void unmount(KernelMount mount) {
        if (mount.stage == Stage.MOUNTED && mount.users.end() && mount.recovered) {
            say("unmounts " + mount.name);
            mount.stage = Stage.UNMOUNTING;
            controller.ifPresent(events -> events.accept(new KernelEvent.UnmountBegan(mount.name, false)));
        } else if (mount.stage.compareTo(Stage.UNMOUNTING) < 0) {
            after(SLOWEST_STEP, () -> unmount(mount));
        }
    }

    /** Carries out a write of the controller. An order that a real kernel would refuse fails an assertion. */
    public void write(KernelEffect.Queued order) {
        switch (order) {
            case KernelEffect.AddPeer(var node, _) -> addresses.put(node, ++lastAddress);
            case KernelEffect.RemovePeer(var node) -> {
                addresses.remove(node);
                assert mounts.values().stream().noneMatch(mount -> mount.running && mount.list.containsKey(node))
                        : "the address of node " + node + " is removed under a running lockspace";
            }
            case KernelEffect.Identify(var name, int id) -> {
                existing(name).id = id;
                all.fileSystem(name).identified(existing(name));
            }
            case KernelEffect.Stop(var name) -> stop(existing(name));
            case KernelEffect.Start start -> start(existing(start.lockspace()), start.members());
            case KernelEffect.Answer(var name, var verdict) -> answer(existing(name), verdict);
            case KernelEffect.Forget(var name) -> {
                assert !existing(name).running : name + " loses its list while it runs";
            }
            case KernelEffect.ReadRecovery(var name, long start) -> controller.orElseThrow()
                    .accept(recoveryOf(existing(name), start));
            case KernelEffect.FilterPort _, KernelEffect.ResetConnections(), KernelEffect.Say _,
                    KernelEffect.Confirm _ -> { }
        }
    }

    private KernelMount existing(String name) {
        return Optional.ofNullable(mounts.get(name)).orElseThrow(() -> new AssertionError("no lockspace " + name));
    }

    private void stop(KernelMount mount) {
        stops += mount.running ? 1 : 0;
        mount.running = false;
        mount.recovered = false;
    }

    /** A member that stays in the list is taken for the same mount. A dropped one has failed if its address is gone. */
    private void start(KernelMount mount, List<NodeId> members) {
        assert !mount.running && mount.id != 0 && addresses.keySet().containsAll(members)
                : mount + " cannot start with " + members + " and the addresses of " + addresses.keySet();
        mount.list.forEach((node, listed) -> {
            if (!members.contains(node) && addresses.getOrDefault(node, 0L) != listed.address()) {
                mount.failed.add(listed.mount());
            }
        });
        mount.list.keySet().retainAll(members);
        for (var node : members) {
            mount.list.computeIfAbsent(node, _ -> new KernelMount.Listed(
                    all.fileSystem(mount.name).lastMember(node), addresses.get(node)));
        }
        mount.running = true;
        all.fileSystem(mount.name).started(mount);
        recoverLater(mount, ++mount.starts);
    }

    private void recoverLater(KernelMount mount, int start) {
        after(chance.between(Duration.ZERO, SLOWEST_STEP), () -> {
            if (!mount.running || mount.starts != start) {
                return;
            }
            if (mount.members().stream().allMatch(member -> member.isAlive() && member.running
                    && member.members().equals(mount.members()) && member.kernel.unreachable(member).isEmpty())) {
                all.fileSystem(mount.name).recovered(mount.members());
                mount.recovered = true;
                finishMount(mount);
            } else {
                recoverLater(mount, start);
            }
        });
    }

    private Optional<NodeId> unreachable(KernelMount mount) {
        return mount.list.keySet().stream().filter(node -> !all.connects(node(), node) || !all.connects(node, node()))
                .findFirst();
    }

    private KernelEvent recoveryOf(KernelMount mount, long start) {
        var awaited = unreachable(mount);
        var stage = mount.recovered ? RecoveryStage.DONE
                : awaited.isPresent() ? RecoveryStage.CONNECTING : RecoveryStage.REBUILDING;
        return new KernelEvent.RecoveryRead(mount.name, start, stage, awaited.map(NodeId::number).orElse(0));
    }

    private void answer(KernelMount mount, KernelEffect.Verdict verdict) {
        assert mount.stage == Stage.ASKING || mount.stage == Stage.UNMOUNTING : mount + " waits for no answer";
        if (mount.stage == Stage.ASKING && verdict == KernelEffect.Verdict.DONE) {
            mount.stage = Stage.RECOVERING;
            finishMount(mount);
        } else {
            assert !mount.running : mount + " ends while it runs";
            remove(mount);
        }
    }

    private void finishMount(KernelMount mount) {
        if (mount.stage == Stage.RECOVERING && mount.recovered) {
            say("has mounted " + mount.name);
            mount.stage = Stage.MOUNTED;
            mount.users.begin();
        }
    }

    private void remove(KernelMount mount) {
        mount.stage = Stage.GONE;
        mounts.remove(mount.name);
    }

    /** Takes the controller's answer to a request for a POSIX lock. */
    public void answer(RangeRequest answer) {
        mounts.values().stream().filter(mount -> mount.id == answer.lockspaceId()).findFirst()
                .orElseThrow(() -> new AssertionError("an answer for no lockspace: " + answer)).users.answered(answer);
    }

    void ask(RangeRequest request) {
        controller.ifPresent(events -> events.accept(new KernelEvent.RangeAsked(request)));
    }

    public boolean hasLockspace() {
        return !mounts.isEmpty();
    }

    /** Whether programs can use all files of a file system. */
    public boolean isUsable(String name) {
        return mounts.containsKey(name) && mounts.get(name).mayWrite() && mounts.get(name).recovered;
    }

    public DiskPath disk() {
        return disk;
    }

    public int stops() {
        return stops;
    }

    void after(Duration delay, Runnable action) {
        process.at(all.world().time().now().plus(delay), action);
    }

    private void say(String line) {
        all.world().trace().say(process.toString(), line);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    NodeId node() {
        return process.machine().id();
    }

    Chance chance() {
        return chance;
    }
}
