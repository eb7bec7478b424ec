package org.quorate.walk;

/**
 * A time during which a service did not run. Times are by the wall clock.
 *
 * @param from    the node on which it ran before
 * @param to      the node on which it came back; empty while it is down
 * @param endedMs while it is down, the time of the report
 */
public record Outage(String service, String from, String to, long beganMs, long endedMs) {
    /** Its length. */
    public long millis() {
        return Math.max(0, endedMs - beganMs);
    }

    /** Whether the service has not come back. */
    public boolean lasts() {
        return to.isEmpty();
    }
}
