package org.quorate.simulation.kernel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.time.Moment;

/** The way from one kernel to the shared disk. While it is cut, reads wait. */
public final class DiskPath {
    /** The minute that the manual promises. */
    private static final Duration FORGIVEN = Duration.ofSeconds(60);
    /** The news that a hang is over may be this late. */
    private static final Duration LATEST_NEWS = Duration.ofSeconds(30);

    private final Supplier<Moment> clock;
    private final List<Runnable> waiting = new ArrayList<>();
    /** The number of faults that cut it now. */
    private int cuts;
    private Moment cutAt = Moment.START;
    /** The end of the latest cut that was longer than is forgiven. */
    private Optional<Moment> longCutEnded = Optional.empty();

    DiskPath(Supplier<Moment> clock) {
        this.clock = clock;
    }

    /** Runs the action as soon as the disk answers. */
    public void read(Runnable done) {
        if (isCut()) {
            waiting.add(done);
        } else {
            done.run();
        }
    }

    public void cut() {
        cutAt = cuts++ == 0 ? clock.get() : cutAt;
    }

    /** Undoes one {@link #cut}. */
    public void mend() {
        longCutEnded = isLongCut() ? Optional.of(clock.get()) : longCutEnded;
        if (--cuts == 0) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }

    public boolean isCut() {
        return cuts > 0;
    }

    /** Whether its node may be removed for it. */
    public boolean deservesBlame() {
        return isLongCut() || longCutEnded.filter(end -> clock.get().isBefore(end.plus(LATEST_NEWS))).isPresent();
    }

    private boolean isLongCut() {
        return isCut() && cutAt.plus(FORGIVEN).isBefore(clock.get());
    }
}
