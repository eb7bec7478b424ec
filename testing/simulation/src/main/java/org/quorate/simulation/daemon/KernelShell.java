package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.function.Consumer;
import org.quorate.config.KernelLocking;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.simulation.kernel.Kernels;
import org.quorate.simulation.kernel.Kernels.ControllerDefect;
import org.quorate.simulation.kernel.SimulatedKernel;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** The shell of dlmd's controller on a simulated kernel. Its writes follow each other, and some are slow. */
final class KernelShell {
    private static final Duration USUAL_WRITE = Duration.ofMillis(2);
    private static final Duration SLOWEST_WRITE = Duration.ofSeconds(2);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(3);

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final CmanLink cman;
    private final Consumer<LockEvent> core;
    private final Kernels kernels;
    private final SimulatedKernel kernel;
    private final Chance chance;
    /** When the last queued write ends. */
    private Moment written = Moment.START;

    KernelShell(SimulatedNode node, SimulatedProcess process, CmanLink cman, Consumer<LockEvent> core) {
        this.node = node;
        this.process = process;
        this.cman = cman;
        this.core = core;
        kernels = node.site().kernels().orElseThrow();
        kernel = node.kernel().orElseThrow();
        chance = node.site().chance().branch();
    }

    void attach() {
        kernel.attach(process, this::post);
        core.accept(new LockEvent.KernelAttached());
        cman.tell(new CmanRequest.JoinGroup(KernelLocking.GROUP, false));
    }

    private void post(KernelEvent event) {
        core.accept(new LockEvent.Kernel(event));
    }

    void carryOut(KernelEffect.ForShell effect) {
        switch (effect) {
            case KernelEffect.Queued queued -> {
                written = (written.isBefore(node.now()) ? node.now() : written)
                        .plus(chance.between(Duration.ZERO, chance.permille(10) ? SLOWEST_WRITE : USUAL_WRITE));
                process.at(written, () -> write(queued));
            }
            case KernelEffect.TestPort(long number, var peer, _) -> {
                boolean open = kernels.connects(node.machine().id(), peer);
                process.at(node.now().plus(open ? USUAL_WRITE : CONNECT_LIMIT),
                        () -> post(new KernelEvent.PortTested(number, peer, open)));
            }
            case KernelEffect.AnswerRange(var answer) -> kernel.answer(answer);
            case KernelEffect.ReadDisk(var name, long mount) -> kernel.disk().read(() -> process.at(
                    node.now().plus(USUAL_WRITE), () -> post(new KernelEvent.DiskRead(name, mount, true, 0))));
            case KernelEffect.Publish _ -> { }
            case KernelEffect.Log(_, var line) -> node.say("dlmd", line);
            case KernelEffect.Abort(var why) -> throw new AssertionError("no simulated file system withdraws: " + why);
        }
    }

    private void write(KernelEffect.Queued order) {
        switch (order) {
            case KernelEffect.Say(long epoch, var message) ->
                cman.tell(new CmanRequest.Send(KernelLocking.GROUP, epoch, 0, node.site().pack(message)));
            case KernelEffect.Confirm(var then) -> post(then);
            case KernelEffect.RemovePeer _ when kernels.has(ControllerDefect.KEEPS_ADDRESSES) -> { }
            case KernelEffect.Queued _ -> kernel.write(order);
        }
    }
}
