package org.quorate.rgmanager.agent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The time that the services have to stop after a loss of quorum. If quorum is back and files are still frozen, as
 * during a fencing, it stands still and then begins anew: the stops can only wait, and the node keeps their locks.
 */
public record EmergencyTimer(Freezes freezes) {
    /** Returns at once, and runs the action on another thread when the time has passed. */
    public void after(Duration time, Runnable action) {
        var limit = new TimeLimit(time.isPositive() ? time : Duration.ofNanos(1), freezes.withQuorum());
        Thread.ofVirtual().name("emergency").start(() -> {
            while (!limit.hasPassed()) {
                LockSupport.parkNanos(limit.left().toNanos());
            }
            action.run();
        });
    }
}
