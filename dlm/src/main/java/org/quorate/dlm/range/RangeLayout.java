package org.quorate.dlm.range;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Optional;
import org.quorate.dlm.range.RangeMessage.Ask;
import org.quorate.dlm.range.RangeMessage.Offer;
import org.quorate.dlm.range.RangeMessage.Purpose;
import org.quorate.dlm.range.RangeMessage.Released;
import org.quorate.dlm.range.RangeMessage.Reply;
import org.quorate.dlm.range.RangeMessage.Report;
import org.quorate.dlm.range.RangeMessage.Taken;
import org.quorate.dlm.range.RangeMessage.Withdrawn;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.MalformedFrameException;

/** The encoding of a {@link RangeMessage}: the version, the term, the kind and the fields, all big-endian. */
final class RangeLayout {
    private static final byte VERSION = 1;

    private static final byte REPORT = 1;
    private static final byte ASK = 2;
    private static final byte TAKEN = 3;
    private static final byte WITHDRAWN = 4;
    private static final byte RELEASED = 5;
    private static final byte OFFER = 6;
    private static final byte REPLY = 7;

    private static final int RANGE_BYTES = 41;
    private static final int MOST_BYTES_BESIDE_RANGES = 23;
    private static final Purpose[] PURPOSES = Purpose.values();

    private RangeLayout() {}

    static byte[] write(RangeMessage message) {
        int ranges = message instanceof Report report ? report.ranges().size() : 1;
        var out = ByteBuffer.allocate(MOST_BYTES_BESIDE_RANGES + ranges * RANGE_BYTES);
        out.put(VERSION).putLong(message.term().epoch()).putInt(message.term().change());
        switch (message) {
            case Report report -> {
                out.put(REPORT).put(flag(report.last())).putShort((short) ranges);
                report.ranges().forEach(range -> write(out, range));
            }
            case Ask ask -> write(out.put(ASK).putLong(ask.id()).put((byte) ask.purpose().ordinal()), ask.range());
            case Taken taken -> out.put(TAKEN).putLong(taken.id());
            case Withdrawn withdrawn -> out.put(WITHDRAWN).putLong(withdrawn.id());
            case Released released -> write(out.put(RELEASED), released.range());
            case Offer offer -> out.put(OFFER).putLong(offer.id());
            case Reply reply -> {
                out.put(REPLY).putLong(reply.id()).put(flag(reply.conflict().isPresent()));
                reply.conflict().ifPresent(range -> write(out, range));
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    static RangeMessage read(byte[] bytes) throws MalformedFrameException {
        try {
            var in = ByteBuffer.wrap(bytes);
            var message = message(in);
            require(!in.hasRemaining(), "bytes follow its end");
            return message;
        } catch (BufferUnderflowException cut) {
            throw new MalformedFrameException("malformed message about POSIX locks: it ends too early", cut);
        } catch (IllegalArgumentException wrong) {
            throw new MalformedFrameException("malformed message about POSIX locks: " + wrong.getMessage(), wrong);
        }
    }

    private static RangeMessage message(ByteBuffer in) {
        byte version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has version " + version + ", and this node knows " + VERSION);
        }
        var term = new Term(in.getLong(), in.getInt());
        byte kind = in.get();
        return switch (kind) {
            case REPORT -> report(term, in);
            case ASK -> new Ask(term, in.getLong(), purpose(in), range(in));
            case TAKEN -> new Taken(term, in.getLong());
            case WITHDRAWN -> new Withdrawn(term, in.getLong());
            case RELEASED -> new Released(term, range(in));
            case OFFER -> new Offer(term, in.getLong());
            case REPLY -> new Reply(term, in.getLong(), flag(in) ? Optional.of(range(in)) : Optional.empty());
            default -> throw new IllegalArgumentException("its kind " + kind + " is unknown");
        };
    }

    private static Report report(Term term, ByteBuffer in) {
        boolean last = flag(in);
        var ranges = new ArrayList<OwnedRange>();
        for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
            ranges.add(range(in));
        }
        return new Report(term, ranges, last);
    }

    private static void write(ByteBuffer out, OwnedRange range) {
        out.putInt(range.node().number()).putLong(range.inode()).putLong(range.owner()).putInt(range.pid())
                .putLong(range.start()).putLong(range.end()).put(flag(range.exclusive()));
    }

    private static OwnedRange range(ByteBuffer in) {
        return new OwnedRange(new NodeId(in.getInt()), in.getLong(), in.getLong(), in.getInt(), in.getLong(),
                in.getLong(), flag(in));
    }

    private static Purpose purpose(ByteBuffer in) {
        int number = Byte.toUnsignedInt(in.get());
        require(number < PURPOSES.length, "its purpose is unknown");
        return PURPOSES[number];
    }

    private static byte flag(boolean value) {
        return (byte) (value ? 1 : 0);
    }

    private static boolean flag(ByteBuffer in) {
        byte value = in.get();
        require(value == 0 || value == 1, "a flag is neither 0 nor 1");
        return value == 1;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
