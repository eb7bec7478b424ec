package org.quorate.simulation.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.time.Moment;
import org.quorate.time.Timeline;

/** A process: until it ends, what reaches it is done in order; while it is stopped (SIGSTOP), it waits. */
public final class SimulatedProcess {
    private final String name;
    private final Machine machine;
    private final Timeline time;
    private final Deque<Runnable> backlog = new ArrayDeque<>();
    private final List<Runnable> atEnd = new ArrayList<>();
    private final Deque<Runnable> coreBacklog = new ArrayDeque<>();
    private boolean coreHangs;
    /** Whether it hesitates between the effects of one event. Its core takes no other event meanwhile. */
    private boolean midway;
    private boolean alive = true;
    /** Whether it has something in hand, which takes its time on a slow machine. */
    private boolean busy;
    private int stops;
    /** The end of its latest pause; empty before the first. */
    private Optional<Moment> resumed = Optional.empty();

    SimulatedProcess(String name, Machine machine, Timeline time) {
        this.name = name;
        this.machine = machine;
        this.time = time;
    }

    /** Such as {@code cmand}. */
    public String name() {
        return name;
    }

    /** Where it runs. */
    public Machine machine() {
        return machine;
    }

    /** Whether it has not ended. */
    public boolean isAlive() {
        return alive;
    }

    /** Whether it is stopped. */
    public boolean isPaused() {
        return stops > 0;
    }

    /** Whether it is stopped, or was until less than this time ago. */
    public boolean wasPausedWithin(Duration lately) {
        return isPaused() || resumed.filter(end -> time.now().isBefore(end.plus(lately))).isPresent();
    }

    /** Gives it something to do at that moment, or when it goes on again, if it lives then. */
    public void at(Moment when, Runnable action) {
        time.at(when, () -> give(action));
    }

    private void give(Runnable action) {
        if (alive) {
            backlog.add(action);
            work();
        }
    }

    /** Does what has come, in its order. */
    private void work() {
        while (alive && stops == 0 && !busy && !backlog.isEmpty()) {
            if (machine.pace().isZero()) {
                backlog.remove().run();
            } else {
                busy = true;
                time.after(machine.pace(), () -> {
                    busy = false;
                    if (alive && stops == 0) {
                        backlog.remove().run();
                    }
                    work();
                });
            }
        }
    }

    /**
     * Carries out what one event led to, one after the other. On a machine that hesitates time passes between two of
     * them: others go on, and what befalls the process finds it in the middle.
     */
    public <F> void each(List<F> effects, Consumer<F> action) {
        for (int i = 0; i < effects.size() && alive; i++) {
            action.accept(effects.get(i));
            var pause = machine.hesitation();
            if (!pause.isZero() && alive && !busy && i + 1 < effects.size()) {
                var rest = effects.subList(i + 1, effects.size());
                busy = true;
                midway = true;
                time.after(pause, () -> {
                    busy = false;
                    backlog.addFirst(() -> {
                        midway = false;
                        each(rest, action);
                        runCore();
                    });
                    work();
                });
                return;
            }
        }
    }

    /** Does what its core thread does, which may hang while the others go on. */
    public void core(Runnable action) {
        coreBacklog.add(action);
        runCore();
    }

    /** Lets its core thread hang, as with a disk that does not answer, or go on with what has come meanwhile. */
    public void hangCore(boolean hangs) {
        coreHangs = hangs;
        runCore();
    }

    private void runCore() {
        while (alive && !coreHangs && !midway && !coreBacklog.isEmpty()) {
            coreBacklog.remove().run();
        }
    }

    /** Stops it; one {@link #resume} for each time lets it go on. */
    public void pause() {
        stops++;
    }

    /** Lets it go on with what has come meanwhile. */
    public void resume() {
        resumed = stops > 0 ? Optional.of(time.now()) : resumed;
        stops = Math.max(0, stops - 1);
        work();
    }

    /** Does it when the process ends, whatever ends it; at once if it has ended. */
    public void whenEnded(Runnable action) {
        if (alive) {
            atEnd.add(action);
        } else {
            action.run();
        }
    }

    /** Ends it. */
    public void end() {
        if (alive) {
            alive = false;
            backlog.clear();
            machine.ended(this);
            atEnd.forEach(Runnable::run);
        }
    }

    @Override
    public String toString() {
        return machine + " " + name;
    }
}
