package org.quorate.cman.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A short pause in sending after a large view. Members answer a view with a report to all, and the first reports
 * would otherwise swamp the members that have not installed it yet. Messages keep their order.
 */
final class ViewPause {
    private static final int SMALL_VIEW = 32;
    private static final Duration PER_MEMBER = Duration.ofMillis(5);

    private final Duration longest;
    private final BiConsumer<Duration, Runnable> timer;
    /** The sends that wait; empty unless {@link #pausing}. */
    private final List<Runnable> held = new ArrayList<>();
    /** Whether the timer is pending. Further views do not extend the pause. */
    private boolean pausing;

    ViewPause(Duration token, BiConsumer<Duration, Runnable> timer) {
        this.longest = token.dividedBy(20);
        this.timer = timer;
    }

    synchronized void viewInstalled(int members) {
        if (members > SMALL_VIEW && !pausing) {
            pausing = true;
            timer.accept(Collections.min(List.of(PER_MEMBER.multipliedBy(members - SMALL_VIEW), longest)), this::end);
        }
    }

    /** Called by one thread only. */
    void send(Runnable send) {
        if (!holds(send)) {
            send.run();
        }
    }

    private synchronized boolean holds(Runnable send) {
        return pausing && held.add(send);
    }

    private synchronized void end() {
        pausing = false;
        held.forEach(Runnable::run);
        held.clear();
    }
}
