package org.quorate.rgmanager;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.quorate.protocol.cman.Epoch;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.Messages;

/**
 * Messages on their way to the other managers. A busy manager sends them in batches, because every delivery wakes
 * several threads on every node. Their order stays, and an idle manager sends each at once.
 *
 * <p>Only the loop's thread may add and send.
 */
final class GroupOutbox {
    /** The longest that a message waits for others, not counting the event in hand. */
    static final Duration LONGEST_WAIT = Duration.ofMillis(20);
    /** A batch of this size is sent at once. */
    static final int FULL_BYTES = 16 << 10;

    private final BiConsumer<Long, byte[]> sender;
    private final Clock clock;
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    /** The epoch of all messages in {@link #batch}. */
    private long epoch;
    /** When the first message of {@link #batch} was added. */
    private Moment begun;
    /** Those of the newest epoch. cmand drops a message of an earlier one, whatever its form. */
    private volatile Messages<GroupMessage> forms = GroupWire.ALL;

    /** Takes the receiver of each delivery's epoch and bytes. */
    GroupOutbox(BiConsumer<Long, byte[]> sender, Clock clock) {
        this.sender = sender;
        this.clock = clock;
    }

    /** Any thread may call this, before the core hears of the epoch. */
    void installed(Epoch next) {
        forms = GroupWire.in(next);
    }

    void add(long inEpoch, GroupMessage message) {
        byte[] packed = forms.pack(message);
        if (inEpoch != epoch || packed.length >= FULL_BYTES) {
            flush();
            epoch = inEpoch;
        }
        if (batch.size() == 0) {
            begun = clock.now();
        }
        batch.writeBytes(packed);
        if (batch.size() >= FULL_BYTES) {
            flush();
        }
    }

    /** Ends an event: sends the batch, unless waiting events may add to it in time. */
    void eventHandled(boolean moreWait) {
        if (batch.size() > 0 && (!moreWait || begun.until(clock.now()).compareTo(LONGEST_WAIT) >= 0)) {
            flush();
        }
    }

    void flush() {
        if (batch.size() > 0) {
            sender.accept(epoch, batch.toByteArray());
            batch.reset();
        }
    }
}
