package org.quorate.cman.group;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;

/**
 * Withholds this node's signs of life while the delivery of a message is stuck, for example loading a class from a
 * hung disk. All later messages of that sender wait behind it, so the healthy sender would be blamed for the silence.
 */
final class StallGuard extends Protocol {
    /** Far longer than a first delivery takes on a loaded machine. */
    static final Duration LIMIT = Duration.ofSeconds(3);

    private static final short ID = 7002;

    private final LongSupplier nanos;
    /** When each thread began the delivery that it is in. */
    private final Map<Thread, Long> delivering = new ConcurrentHashMap<>();
    private volatile OptionalLong lastBeat = OptionalLong.empty();

    static {
        ClassConfigurator.addProtocol(ID, StallGuard.class);
    }

    StallGuard(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    public Object up(Message message) {
        begin(message.isFlagSet(Message.Flag.OOB));
        try {
            return up_prot.up(message);
        } finally {
            delivering.remove(Thread.currentThread());
        }
    }

    @Override
    public void up(MessageBatch batch) {
        begin(batch.mode() == MessageBatch.Mode.OOB);
        try {
            up_prot.up(batch);
        } finally {
            delivering.remove(Thread.currentThread());
        }
    }

    /** Nothing waits behind an out-of-band message, and a join request may take long by design. */
    private void begin(boolean outOfBand) {
        if (!outOfBand) {
            delivering.put(Thread.currentThread(), nanos.getAsLong());
        }
    }

    @Override
    public Object down(Message message) {
        if (message.getLength() >= Heartbeats.BEAT_BYTES && isStalled()) {
            return null;
        }
        if (message.isFlagSet(Heartbeats.MARK) && message.isFlagSet(Message.Flag.OOB)) {
            lastBeat = OptionalLong.of(nanos.getAsLong());
        }
        return down_prot.down(message);
    }

    /** When the last heartbeat has passed. */
    OptionalLong lastBeat() {
        return lastBeat;
    }

    private boolean isStalled() {
        long now = nanos.getAsLong();
        for (long began : delivering.values()) {
            if (now - began > LIMIT.toNanos()) {
                return true;
            }
        }
        return false;
    }
}
