package org.quorate.cman.group;

import static org.quorate.cman.group.ProcessCheck.ALIVE;
import static org.quorate.cman.group.ProcessCheck.DEAD;
import static org.quorate.cman.group.ProcessCheck.UNREACHABLE;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * A {@link ProcessCheck} on both links at once. A closed port on one link is not proof: a firewall may reject packets
 * there, or the member may not have opened it yet.
 */
final class TwoLinkCheck {
    private final CompletableFuture<ProcessCheck> first;
    private final CompletableFuture<ProcessCheck> second;
    private final IntPredicate isDown;
    private final Silence silence;

    /** The member's heartbeats. */
    interface Silence {
        /** Waits for some; whether none came. */
        boolean lasts() throws InterruptedException;
    }

    /**
     * Starts both checks.
     *
     * @param isDown whether link 1 or 2 to the member is known to be down
     */
    TwoLinkCheck(Supplier<ProcessCheck> first, Supplier<ProcessCheck> second, IntPredicate isDown, Silence silence) {
        this.first = CompletableFuture.supplyAsync(first, Thread.ofVirtual().name("check-link-1")::start);
        this.second = CompletableFuture.supplyAsync(second, Thread.ofVirtual().name("check-link-2")::start);
        this.isDown = isDown;
        this.silence = silence;
    }

    boolean isAliveOnFirst() {
        return first.join() == ALIVE;
    }

    ProcessCheck verdict() throws InterruptedException {
        if ((isDown.test(1) && second.join() == DEAD) || (isDown.test(2) && first.join() == DEAD)) {
            // The only link that is left says so.
            return DEAD;
        }
        if (isAliveOnFirst() || second.join() == ALIVE) {
            return ALIVE;
        }
        if (first.join() == second.join()) {
            return first.join();
        }
        return silence.lasts() ? DEAD : UNREACHABLE;
    }
}
