package org.quorate.event.incident;

/**
 * A time in which a service, or the primary of a replicated one, did not run. If its node was lost, the outage begins
 * when that node was last heard. If a check failed, it begins with that check, also if the check hung.
 *
 * @param from        the node on which it ran
 * @param to          the node on which it runs again; empty if no such start is recorded
 * @param endedMillis 0 if no such start is recorded
 */
public record Outage(String service, String from, String to, long beganMillis, long endedMillis) {
    /** Whether the service has started again. */
    public boolean isOver() {
        return endedMillis != 0;
    }

    /** The length of an outage that is over. */
    public long millis() {
        return Math.max(0, endedMillis - beganMillis);
    }
}
