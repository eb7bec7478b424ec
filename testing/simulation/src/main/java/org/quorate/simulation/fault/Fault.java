package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * A kind of thing that goes wrong.
 *
 * @param name  for the trace
 * @param every how long it takes from one time to the next on average
 * @param action  lets it go wrong once
 * @param local whether the action names the nodes that it disturbs, if any; otherwise it disturbs the whole cluster
 */
public record Fault(String name, Duration every, Consumer<FaultContext> action, boolean local) {
    /** A fault that may disturb any node. */
    public Fault(String name, Duration every, Consumer<FaultContext> action) {
        this(name, every, action, false);
    }

    /** A fault that must harm no node but those that it gives to {@link FaultContext#disturbs}. */
    static Fault local(String name, Duration every, Consumer<FaultContext> action) {
        return new Fault(name, every, action, true);
    }

    /** The same, so many times as often. */
    public Fault oftener(int times) {
        return new Fault(name, every.dividedBy(times), action, local);
    }

    /** Lets it go wrong again and again until the scene's end. */
    public void begin(FaultContext scene) {
        var time = scene.site().world().time();
        var next = time.now().plus(scene.chance().between(every.dividedBy(8), every.multipliedBy(15).dividedBy(8)));
        if (next.isBefore(scene.end())) {
            time.at(next, () -> {
                if (!local) {
                    scene.disturbsAll(next);
                }
                action.accept(scene);
                begin(scene);
            });
        }
    }
}
