package org.quorate.wire.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The contents of the frames. */
public final class Messages {
    /** A store has a block for each node id from 1 to this. */
    public static final int NODES = 16;
    /** The largest block. */
    public static final int BLOCK_BYTES = 4096;
    /** The length of the random number that each side contributes to a connection. */
    public static final int NONCE_BYTES = 16;

    private Messages() {}

    /** A node's first frame. */
    public record Hello(int node, String cluster) {
        /** "QARB" in ASCII. */
        private static final int MAGIC = 0x51415242;
        private static final byte VERSION = 1;
        private static final int FIXED_BYTES = Integer.BYTES + 2 + NONCE_BYTES;
        static final int MAX_BYTES = FIXED_BYTES + ArbiterKey.MAX_NAME_BYTES;

        byte[] encode(byte[] nonce) {
            var name = cluster.getBytes(UTF_8);
            return ByteBuffer.allocate(FIXED_BYTES + name.length).putInt(MAGIC).put(VERSION).put((byte) node)
                    .put(nonce).put(name).array();
        }

        static Hello decode(byte[] frame) throws Refusal {
            var in = ByteBuffer.wrap(frame);
            if (frame.length <= FIXED_BYTES || in.getInt() != MAGIC || in.get() != VERSION) {
                throw malformed("it does not speak version " + VERSION + " of the protocol");
            }
            var hello = new Hello(in.get(), new String(frame, FIXED_BYTES, frame.length - FIXED_BYTES, UTF_8));
            if (hello.node < 1 || hello.node > NODES || !ArbiterKey.isClusterName(hello.cluster)) {
                throw malformed("its node id or cluster name is not valid");
            }
            return hello;
        }
    }

    /**
     * A request to write the node's block and then read all.
     *
     * @param writes the count in the last {@link Reply} that the node has received; 0 before the first
     * @param block  empty to read only
     */
    public record Request(long writes, ByteBuffer block) {
        static final int MAX_BYTES = Long.BYTES + BLOCK_BYTES;

        byte[] encode() {
            return ByteBuffer.allocate(Long.BYTES + block.remaining()).putLong(writes).put(block.duplicate()).array();
        }

        static Request decode(ByteBuffer in) throws Refusal {
            if (in.remaining() < Long.BYTES) {
                throw malformed("its request is too short");
            }
            return new Request(in.getLong(), in.slice());
        }
    }

    /**
     * The answer to a request, sent once its write is on the arbiter's disk.
     *
     * @param writes how often this node's block has been written
     * @param blocks those of all nodes, in the order of their ids; empty if never written
     */
    public record Reply(long writes, List<ByteBuffer> blocks) {
        static final int MAX_BYTES = Long.BYTES + NODES * (Character.BYTES + BLOCK_BYTES);

        public Reply {
            blocks = List.copyOf(blocks);
        }

        byte[] encode() {
            int length = Long.BYTES;
            for (var block : blocks) {
                length += Character.BYTES + block.remaining();
            }
            var out = ByteBuffer.allocate(length).putLong(writes);
            for (var block : blocks) {
                out.putChar((char) block.remaining()).put(block.duplicate());
            }
            return out.array();
        }

        static Reply decode(ByteBuffer in) throws Refusal {
            try {
                long writes = in.getLong();
                var blocks = new ArrayList<ByteBuffer>();
                while (blocks.size() < NODES) {
                    var block = new byte[in.getChar()];
                    if (block.length > BLOCK_BYTES) {
                        throw malformed("its reply has a block of " + block.length + " bytes");
                    }
                    in.get(block);
                    blocks.add(ByteBuffer.wrap(block));
                }
                return new Reply(writes, blocks);
            } catch (BufferUnderflowException tooShort) {
                throw malformed("its reply is too short");
            }
        }
    }

    static Refusal malformed(String why) {
        return new Refusal(Refusal.Reason.MALFORMED, why);
    }
}
