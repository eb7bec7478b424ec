package org.quorate.protocol.cman;

import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Positional;

/**
 * The number of the voting record under which an epoch's members act. cmand tells it to ccsd just before that epoch.
 * Unlike the number of an epoch, it is stored before anybody acts, and known to every later quorum.
 *
 * @param number that of the record; during a takeover, the least that its record can have
 */
public record RecordNumber(long number) implements Positional {
    /** The group whose member on each node is told. */
    public static final String OWNER = "ccs";
    /** The name under which it is told. No daemon joins this group. */
    public static final String GROUP = "record";

    /** The event by which cmand tells it. */
    public CmanEvent.Delivered announcement(long epoch, NodeId self) {
        return new CmanEvent.Delivered(GROUP, epoch, self, Cbor.write(this));
    }

    /** The number in an announcement; 0 if it cannot be read. */
    public static long in(CmanEvent.Delivered announcement) {
        try {
            return Cbor.read(announcement.payload(), RecordNumber.class).number();
        } catch (MalformedFrameException _) {
            return 0;
        }
    }
}
