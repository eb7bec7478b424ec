package org.quorate.event.store;

import java.nio.file.Path;
import java.util.Optional;
import org.quorate.system.Paths;

/**
 * The state of cmand's heartbeats, which cmand leaves for ccsd in a {@link Slot} in {@code /run}. ccsd can read it also
 * when cmand hangs. The file exists from its first view until cmand ends in order. Moments are those of
 * {@link System#nanoTime}, which is the same clock in all processes of a machine.
 *
 * @param beatNanos     when it last sent a heartbeat, or had no member to send one to
 * @param resumedNanos  when it began to run, or ran again after standing still
 * @param unheardMillis for how long it has not heard the members in {@code unheard}; 0 if there are none
 * @param unheard       some of the members that have fallen silent, separated by blanks
 * @param link          the interface of the heartbeats
 */
public record HeartbeatNote(int tokenMillis, long beatNanos, long resumedNanos, int unheardMillis, String unheard,
        String link) {
    /** The file. */
    public static Path file(Paths paths) {
        return paths.runFolder().resolve("cmand.heartbeats");
    }

    /** The note in these bytes; empty if they were read while cmand wrote them. */
    public static Optional<HeartbeatNote> of(byte[] bytes) {
        return Slot.open(bytes, 0).map(slot -> new HeartbeatNote(slot.getInt(), slot.getLong(), slot.getLong(),
                slot.getInt(), Slot.text(slot), Slot.text(slot)));
    }

    /** The content of the file. */
    public byte[] bytes() {
        var slot = Slot.begin().putInt(tokenMillis).putLong(beatNanos).putLong(resumedNanos).putInt(unheardMillis);
        return Slot.seal(Slot.putText(Slot.putText(slot, unheard), link));
    }
}
