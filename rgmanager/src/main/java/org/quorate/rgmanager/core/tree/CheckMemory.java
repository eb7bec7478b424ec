package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.time.Moment;

/** When the checks of one use ran last, and what came out. */
public final class CheckMemory {
    private record Ran(int depth, Moment when) {}

    /** When checks last ended since the resource was started; at most one entry for each depth. */
    private final List<Ran> ran = new ArrayList<>();
    /** When the resource was last started; counts for depths that are not in {@link #ran}. */
    private Optional<Moment> started = Optional.empty();
    /** The result of the last check; empty after a start. */
    private OptionalInt lastResult = OptionalInt.empty();
    /** Whether the last start failed; {@link #lastResult} then began as its exit code. */
    private boolean startFailed;

    /** The deepest of the checks whose interval has passed since they ran, or since the start. */
    public Optional<ActionRule> due(List<ActionRule> actions, Moment now) {
        return actions.stream()
                .filter(a -> a.name().equals("status") && !a.interval().isZero())
                .filter(a -> last(a.depth()).map(l -> l.until(now).compareTo(a.interval()) >= 0).orElse(true))
                .max(Comparator.comparingInt(ActionRule::depth));
    }

    private Optional<Moment> last(int depth) {
        return ran.stream().filter(r -> r.depth() == depth).map(Ran::when).findFirst().or(() -> started);
    }

    public void started(Moment now) {
        ran.clear();
        started = Optional.of(now);
        lastResult = OptionalInt.empty();
        startFailed = false;
    }

    public void failedToStart(int exitCode) {
        remember(exitCode);
        startFailed = true;
    }

    public boolean startFailed() {
        return startFailed;
    }

    public void ended(int depth, Moment now) {
        ran.removeIf(r -> r.depth() == depth);
        ran.add(new Ran(depth, now));
    }

    public void remember(int result) {
        lastResult = OptionalInt.of(result);
    }

    /** What the last check gave; healthy if there was none. */
    public int lastResult() {
        return lastResult.orElse(0);
    }
}
