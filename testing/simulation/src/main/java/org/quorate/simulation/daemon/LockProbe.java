package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * A program that takes one lock after the other, each of them for itself, and gives it up at once: whatever others do,
 * it must get each of them in the end.
 */
public final class LockProbe {
    private static final String PROGRAM = "lockprobe";
    private static final String LOCKSPACE = "probe";
    private static final int RESOURCES = 8;
    private static final Duration PAUSE = Duration.ofMillis(700);

    private final SimulatedNode node;
    private Optional<Moment> asked = Optional.empty();
    private int lastLock;

    private LockProbe(SimulatedNode node) {
        this.node = node;
    }

    /** Starts one on a node whose dlmd runs; it is started again if that ends. */
    public static LockProbe begin(SimulatedNode node) {
        var probe = new LockProbe(node);
        probe.start();
        return probe;
    }

    /** Since when it waits for the lock that it asks for; nothing if it does not. */
    public Optional<Moment> waitsSince() {
        return asked;
    }

    private void start() {
        node.site().world().time().after(PAUSE, () -> {
            if (node.dlmd().isEmpty()) {
                start();
                return;
            }
            var process = node.machine().start(PROGRAM);
            process.whenEnded(this::start);
            var dlm = node.dlmd().get().connect(process, _ -> { }, process::end);
            dlm.accept(new DlmRequest.OpenLockspace(LOCKSPACE, false), _ -> next(process, dlm));
        });
    }

    private void next(SimulatedProcess process, BiConsumer<DlmRequest, Consumer<DlmReply>> dlm) {
        int lock = ++lastLock;
        var resource = LockResource.of(LOCKSPACE, "r" + lock % RESOURCES);
        // If dlmd ended meanwhile, it has waited longer already.
        asked = asked.or(() -> Optional.of(node.now()));
        dlm.accept(new DlmRequest.Lock(lock, resource, LockMode.EX, LockFlags.NONE, 0, ValueBlock.ZERO), _ -> {
                    asked = Optional.empty();
                    tell(new WorldEvent.LockHeld(node.machine().id(), PROGRAM, resource, LockMode.EX));
                    tell(new WorldEvent.LockReleased(node.machine().id(), PROGRAM, resource));
                    dlm.accept(new DlmRequest.Unlock(lock, LockFlags.NONE, ValueBlock.ZERO),
                            _ -> process.at(node.now().plus(PAUSE), () -> next(process, dlm)));
                });
    }

    private void tell(WorldEvent happening) {
        node.site().world().happened(happening);
    }

    @Override
    public String toString() {
        return "a program on " + node.machine();
    }
}
