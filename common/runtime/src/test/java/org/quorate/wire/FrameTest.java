package org.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.Change;
import org.quorate.wire.Frame.Kind;

class FrameTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    @Test
    void aFrameComesBackAsItWas() throws Exception {
        for (var kind : Kind.values()) {
            var frame = new Frame(kind, 65535, Long.MIN_VALUE + 1, new byte[] {1, 2, 3});
            var bytes = frame.bytes().array();
            var back = Frame.parse(Arrays.copyOfRange(bytes, 4, bytes.length));
            assertThat(back.kind()).isEqualTo(kind);
            assertThat(back.type()).isEqualTo(65535);
            assertThat(back.id()).isEqualTo(Long.MIN_VALUE + 1);
            assertThat(back.payload()).containsExactly(1, 2, 3);
        }
    }

    @Test
    void lengthExcludesItself() {
        var bytes = new Frame(Kind.EVENT, 1, 0, new byte[10]).bytes();
        assertThat(bytes.getInt(0)).isEqualTo(bytes.remaining() - 4);
    }

    @Test
    void randomInputIsAFrameOrMalformed() {
        var random = RandomGenerator.of("L64X128MixRandom");
        for (int i = 0; i < 10_000; i++) {
            var bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            try {
                assertThat(Frame.parse(bytes).payload()).hasSizeLessThanOrEqualTo(bytes.length);
            } catch (MalformedFrameException malformed) {
                assertThat(malformed).hasMessageMatching("invalid frame length.*|unknown kind.*");
            }
        }
    }

    @Test
    void splitsFramesInARowAndLosesNoByteOfAnythingElse() {
        var random = new Random(FIRST_SEED + 1);
        for (int round = 0; round < 2_000; round++) {
            var frames = random.ints(random.nextInt(4), 0, 20)
                    .mapToObj(length -> new Frame(Kind.EVENT, 1, 0, new byte[length]).bytes().array()).toList();
            var tail = new byte[random.nextInt(9)];
            random.nextBytes(tail);
            var row = new ByteArrayOutputStream();
            frames.forEach(row::writeBytes);
            row.writeBytes(tail);

            var pieces = Messages.split(row.toByteArray());

            assertThat(pieces.subList(0, frames.size())).containsExactlyElementsOf(frames);
            var rest = new ByteArrayOutputStream();
            pieces.stream().skip(frames.size()).forEach(rest::writeBytes);
            assertThat(rest.toByteArray()).isEqualTo(tail);
        }
    }

    @Test
    void largestFileAndItsMetadataFitInAFrame() {
        var change = new Change(1, "d".repeat(64), ClusterFile.LARGEST, 1, "n".repeat(254), "b".repeat(1000),
                "h".repeat(1000));
        var frame = CcsProtocol.PEER.requests().pack(new CcsPeerRequest.Stage(1, "u".repeat(1000), 1,
                new byte[ClusterFile.LARGEST], false, change));
        assertThat(frame.length).isLessThan(Frame.MAXIMUM_BYTES);
    }

    @Test
    void aMessageThatIsTooLongIsNotMade() {
        var frame = new Frame(Kind.REPLY, 1, 0, new byte[Frame.MAXIMUM_BYTES]);
        assertThatThrownBy(frame::bytes).isInstanceOf(IllegalArgumentException.class);
    }
}
