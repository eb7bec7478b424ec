package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** This node's own disk I/O: the cycle under way, and how long ago one succeeded. */
final class Cycles {
    private final NodeId self;
    private final Duration timeout;
    /** Whether a cycle is under way. */
    private boolean running;
    /** The start of the latest cycle. */
    private Moment start;
    /** The block that the latest cycle writes; empty if it only reads. */
    private Optional<StatusBlock> written = Optional.empty();
    /** The highest counter written to or read from this node's block; negative before the first read. */
    private long counter = -1;
    /** The start of the last cycle that succeeded; at first, the start of the daemon. */
    private Moment lastSuccess;
    /** Failed cycles since then. */
    private int errors;
    /** The causes of those that have been logged. An outage can end in another fault, with another remedy. */
    private final SortedSet<String> causes = new TreeSet<>();

    /** How long the last cycle took that succeeded. */
    private Duration lastTook = Duration.ZERO;

    Cycles(NodeId self, Duration timeout, Moment now) {
        this.self = self;
        this.timeout = timeout;
        start = now;
        lastSuccess = now;
    }

    /** Begins a cycle. The first only reads, to learn the counter that the last qdiskd of this node reached. */
    QdiskEffect begin(LongFunction<StatusBlock> blockWithCounter, RecordArea area, Moment now) {
        assert !running;
        running = true;
        start = now;
        written = knowsCounter() ? Optional.of(blockWithCounter.apply(++counter)) : Optional.empty();
        return new QdiskEffect.RunCycle(written, area);
    }

    /** Whether a read shows this cycle's write. If not, nothing in it can be trusted to be current. */
    boolean isCurrent(SortedMap<NodeId, StatusBlock> blocks) {
        var own = blocks.getOrDefault(self, StatusBlock.unused(self));
        counter = Math.max(counter, own.counter());
        return written.map(own::isSameWrite).orElse(true);
    }

    /**
     * The part of the timeout that has passed when a cycle succeeds now; empty after an outage. A late start of the
     * cycle, as after a pause of this node, is not the disk's fault and does not count.
     */
    Optional<Duration> timeoutUsed(Duration interval, Moment now) {
        var between = Collections.min(List.of(lastSuccess.until(start), lastTook.plus(interval)));
        return errors > 0 || isOverdue(now) ? Optional.empty() : Optional.of(between.plus(start.until(now)));
    }

    void succeeded(Moment now, List<QdiskEffect> effects) {
        if (errors > 0) {
            effects.add(new QdiskEffect.Log("The quorum disk works again; failed cycles: " + errors));
        }
        running = false;
        errors = 0;
        causes.clear();
        lastSuccess = start;
        lastTook = start.until(now);
    }

    void failed(String why, List<QdiskEffect> effects) {
        running = false;
        errors++;
        if (causes.add(why)) {
            effects.add(new QdiskEffect.Warn("Error on the quorum disk: " + why));
        }
    }

    /** The moment from which the other nodes may take this one for dead. */
    Moment deadline() {
        return lastSuccess.plus(timeout);
    }

    boolean isOverdue(Moment now) {
        return !now.isBefore(deadline());
    }

    /** Whether the cycle that ends now follows failed ones, or has itself hung for so long. */
    boolean endsOutage(Duration hang, Moment now) {
        return errors > 0 || !now.isBefore(start.plus(hang));
    }

    /** Whether the latest cycle began more than the timeout ago: its I/O hangs, or the daemon was not scheduled. */
    boolean isStalled(Moment now) {
        return start.plus(timeout).isBefore(now);
    }

    /** Ends the cycle without regard to its result. */
    void abandon() {
        running = false;
    }

    boolean knowsCounter() {
        return counter >= 0;
    }

    boolean isRunning() {
        return running;
    }

    Moment start() {
        return start;
    }

    Optional<StatusBlock> written() {
        return written;
    }

    int errors() {
        return errors;
    }
}
