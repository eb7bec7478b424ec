package org.quorate.rgmanager.lastrelease;

import java.nio.ByteBuffer;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wording.Wording;

/**
 * The form in which a record with marks travels between nodes. Its fields have RHCS's words, and a further field has
 * the record with its marks. Release 0.6.0 sends and expects this form.
 *
 * @param <T> the record
 */
public record MarkedLayout<T>(Class<T> type) implements Messages.Layout<T> {
    /** The further field. */
    public record Original(byte[] marked) {}

    @Override
    public byte[] write(T message) {
        byte[] marked = Cbor.write(message);
        if (!Wording.hasMarks(marked)) {
            return marked;
        }
        byte[] plain = Cbor.write(Wording.RHCS.all(type, message));
        byte[] further = Cbor.write(new Original(marked));
        // One byte opens the map of a record and one closes it, so this joins the two maps.
        return ByteBuffer.allocate(plain.length + further.length - 2).put(plain, 0, plain.length - 1)
                .put(further, 1, further.length - 1).array();
    }

    @Override
    public T read(byte[] payload) throws MalformedFrameException {
        byte[] marked = Wording.hasMarks(payload) ? Cbor.read(payload, Original.class).marked() : null;
        return Cbor.read(marked == null || marked.length == 0 ? payload : marked, type);
    }
}
