package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** The heartbeat of one other node, as this node has read it. */
final class PeerRecord {
    private final QuorumDiskConfig.Timing timing;
    /** The newest block read. */
    private StatusBlock block;
    /** The end of the read that last showed a change; the peer's lease began before that. */
    private Moment changed;
    /** The lease that a write may have got if {@code changed} is when the block became unreadable; else zero. */
    private Duration hidden = Duration.ZERO;
    /** Successful reads since {@code changed}. Our own failures never count against a peer. */
    private int misses;
    /** Like {@code misses}, but never forgiven, and counted on after {@code expired}. */
    private int silentReads;
    /** Writes seen of the block's incarnation. */
    private int seen;
    /** The latest start of the peer's cmand that any of its blocks has named. */
    private long latestMembership;
    /** Whether the last read had no valid copy of the block. */
    private boolean unreadable;
    /** Whether the block has not changed for so long that any lease of the peer has ended. */
    private boolean expired;

    PeerRecord(NodeId node, QuorumDiskConfig.Timing timing, Moment now) {
        this.timing = timing;
        block = StatusBlock.unused(node);
        changed = now;
    }

    /** Takes a read; {@code longest} is the longest lease that a write could have which this node cannot read. */
    void observe(Optional<StatusBlock> read, Duration longest, Moment cycleStart, Moment now) {
        var newer = read.filter(this::isNewer);
        // A block that has just become unreadable may hide a write.
        if (newer.isPresent() || read.isEmpty() && !unreadable) {
            changed = now;
            hidden = newer.isPresent() ? Duration.ZERO : longest;
            misses = 0;
            expired = false;
        } else if (!expired) {
            misses++;
            var timeout = block.timeout().isZero() ? timing.timeout() : block.timeout();
            expired = misses >= timing.tko() && !cycleStart.isBefore(changed.plus(timeout))
                    && !cycleStart.isBefore(changed.plus(hidden));
        }
        silentReads = newer.isPresent() ? 0 : Math.min(silentReads, Integer.MAX_VALUE - 1) + 1;
        unreadable = read.isEmpty();
        newer.ifPresent(next -> {
            seen = next.incarnation() == block.incarnation() ? Math.min(seen + 1, timing.tkoUp()) : 0;
            block = next;
            latestMembership = Math.max(latestMembership, next.network().incarnation());
        });
    }

    /** A lower counter is a stale read, unless the peer had lost its block and had to count from the start. */
    private boolean isNewer(StatusBlock read) {
        return read.counter() > block.counter() || expired && read.incarnation() != block.incarnation();
    }

    /** Gives the peer its full count of cycles again, after an outage that it may have shared with this node. */
    void forgiveMisses() {
        misses = 0;
    }

    StatusBlock block() {
        return block;
    }

    int silentReads() {
        return silentReads;
    }

    boolean changedWithin(Duration time, Moment now) {
        return now.isBefore(changed.plus(time));
    }

    /** Whether the member has certainly not written to this disk since it joined. It may have rebooted since. */
    boolean lacksWritesOf(Member member) {
        return latestMembership < member.incarnation() && !unreadable && !isOnline();
    }

    boolean isAlive() {
        return !expired && block.state() != DiskState.STOPPED;
    }

    boolean isOnline() {
        return isAlive() && seen >= timing.tkoUp();
    }

    /** Whether it was online and went silent without a clean stop. */
    boolean hasFailed() {
        return expired && seen >= timing.tkoUp() && block.state() != DiskState.STOPPED;
    }

    boolean mayClaim() {
        return !expired && (block.claims() || unreadable);
    }
}
