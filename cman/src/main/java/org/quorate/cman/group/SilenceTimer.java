package org.quorate.cman.group;

import java.util.Optional;

/** Times the silences of one member for the margins. It decides nothing. All times are in nanoseconds. */
final class SilenceTimer {
    /** When it was last looked at or broken. */
    private long seen;
    /** The silence so far, without the times in which this node did not run. */
    private long nanos;
    /** The part of that in which this node heard none of several members. */
    private long deafNanos;
    /** Whether this silence began with a sign of life of a member, and not before the node joined. */
    private boolean ofMember;
    /** The longest silence that has ended and is not known to be survived yet, and its end. */
    private Optional<Ended> unproven = Optional.empty();
    private long unprovenAt;

    /**
     * A silence that has ended.
     *
     * @param own whether the other members were silent with it, so that the fault is this node's
     */
    record Ended(long nanos, boolean own) {}

    SilenceTimer(long now) {
        seen = now;
    }

    /** The node has joined, and may still be starting. */
    synchronized void joined() {
        ofMember = false;
        unproven = Optional.empty();
    }

    /** A later look than {@code mostBetweenLooks} shows that this node stood still. */
    synchronized void look(long now, long mostBetweenLooks, boolean deaf) {
        long passed = now - seen > mostBetweenLooks ? 0 : Math.max(0, now - seen);
        nanos += passed;
        deafNanos += deaf ? passed : 0;
        seen = now;
    }

    /**
     * Ends the silence, and returns the longest of those that ended at least {@code proof} ago. Another member may have
     * given up on this one a moment before its sign of life, so only a later one shows that it has survived.
     *
     * @param failed whether this silence has reached the token timeout
     */
    synchronized Optional<Ended> end(long now, long mostBetweenLooks, long proof, boolean failed) {
        boolean counts = ofMember && nanos > 0 && !failed;
        look(now, mostBetweenLooks, false);
        var survived = unproven.filter(_ -> !failed && now - unprovenAt >= proof);
        if (failed || survived.isPresent()) {
            unproven = Optional.empty();
        }
        if (counts && nanos > unproven.map(Ended::nanos).orElse(0L)) {
            // Deafness shows only after more than a heartbeat, so it is less than the whole even then.
            unproven = Optional.of(new Ended(nanos, deafNanos > nanos / 3));
            unprovenAt = now;
        }
        nanos = 0;
        deafNanos = 0;
        ofMember = true;
        return survived;
    }
}
