package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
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

/** The bytes for the kernel and for other nodes. */
class RangeEncodingTest {
    private static final Term TERM = new Term(10, 11);
    private static final OwnedRange RANGE = new OwnedRange(new NodeId(3), 4, -5, 6, 7, Long.MAX_VALUE, true);
    private static final List<RangeMessage> MESSAGES = List.of(new Report(TERM, List.of(RANGE), true),
            new Ask(TERM, 12, Purpose.WAIT, RANGE), new Taken(TERM, 12), new Withdrawn(TERM, 12),
            new Released(TERM, RANGE), new Offer(TERM, 12), new Reply(TERM, 12, Optional.of(RANGE)),
            new Reply(TERM, 12, Optional.empty()), new Report(TERM, List.of(), false));

    /** Nodes of different releases exchange these bytes, so a change needs a new version. */
    @Test
    void version1KeepsItsBytes() {
        var head = "01" + "000000000000000a" + "0000000b";
        var id = "000000000000000c";
        var range = "00000003" + "0000000000000004" + "fffffffffffffffb" + "00000006" + "0000000000000007"
                + "7fffffffffffffff" + "01";
        assertThat(MESSAGES).map(message -> HexFormat.of().formatHex(message.toBytes())).containsExactly(
                head + "01" + "01" + "0001" + range, head + "02" + id + "01" + range, head + "03" + id,
                head + "04" + id, head + "05" + range, head + "06" + id, head + "07" + id + "01" + range,
                head + "07" + id + "00", head + "01" + "00" + "0000");
        assertThat(Purpose.values()).containsExactly(Purpose.TRY, Purpose.WAIT, Purpose.TEST, Purpose.CONFIRM);
    }

    @Test
    void messagesAreReadAsWritten() {
        var longest = new Report(TERM, Collections.nCopies(Report.MOST_RANGES, RANGE), false);
        assertThat(ScriptedNodes.transmitted(longest)).isEqualTo(longest);
        assertThat(MESSAGES).map(ScriptedNodes::transmitted).isEqualTo(MESSAGES);
    }

    @Test
    void cutAndLengthenedMessagesAreRefused() {
        for (var message : MESSAGES) {
            var whole = message.toBytes();
            for (int length = 0; length < whole.length + 3; length++) {
                var bytes = Arrays.copyOf(whole, length);
                if (length != whole.length) {
                    assertThatThrownBy(() -> RangeMessage.read(bytes)).isInstanceOf(MalformedFrameException.class);
                }
            }
        }
    }

    @Test
    void anotherVersionIsRefusedByName() {
        var bytes = MESSAGES.getFirst().toBytes();
        bytes[0] = 2;
        assertThatThrownBy(() -> RangeMessage.read(bytes)).isInstanceOf(MalformedFrameException.class)
                .hasMessageContaining("it has version 2, and this node knows 1");
    }

    @Test
    void randomBytesAreRefusedOrAreTheEncodingOfAMessage() {
        var random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 10_000; round++) {
            var bytes = MESSAGES.get(random.nextInt(MESSAGES.size())).toBytes();
            for (int changes = 1 << random.nextInt(7); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(random.nextBoolean() ? 8 : 256);
            }
            try {
                assertThat(RangeMessage.read(bytes).toBytes()).isEqualTo(bytes);
            } catch (MalformedFrameException _) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1000, 9000);
    }

    @Test
    void aRequestHasTheOffsetsOfTheKernelsStructure() {
        var struct = ByteBuffer.allocate(64).order(ByteOrder.nativeOrder()).putInt(0, 1).putInt(4, 2)
                .put(12, (byte) 1).put(13, (byte) 1).putInt(16, 42).putInt(28, -7).putLong(32, 100).putLong(40, 5)
                .putLong(48, Long.MAX_VALUE).putLong(56, -9);
        var request = RangeRequest.lock(-7, 100, -9, 42, 5, Long.MAX_VALUE, true, false);
        assertThat(RangeRequest.read(ByteBuffer.wrap(struct.array()))).contains(request);
        assertThat(request.answered(-37).toBytes()).isEqualTo(struct.putInt(24, -37).array());
        assertThat(RangeRequest.lock(1, 1, 1, 1, 1, 1, false, true).toBytes()).containsSequence(1, 0, 1, 0);
        assertThat(Arrays.copyOfRange(RangeRequest.close(1, 1, 1, 1).toBytes(), 12, 16)).containsExactly(2, 0, 0, 1);
        assertThat(struct.put(0, request.answered(RANGE).toBytes()).getInt(20)).as("nodeid").isEqualTo(3);
    }

    @Test
    void aCutRequestAndAnUnknownMajorVersionAreSkipped() {
        var request = RangeRequest.close(1, 2, 3, 4);
        var three = ByteBuffer.allocate(3 * RangeRequest.BYTES - 1).order(ByteOrder.nativeOrder())
                .put(request.toBytes()).put(request.toBytes()).putInt(1).putInt(0, 2).clear();
        assertThat(RangeRequest.read(three)).isEmpty();
        assertThat(RangeRequest.read(three)).contains(request);
        assertThat(RangeRequest.read(three)).isEmpty();
        assertThat(three.hasRemaining()).isFalse();
    }

    @Test
    void eachRandomRequestThatWantsAnAnswerGetsOne() {
        var random = new Random(2);
        var nodes = new ScriptedNodes(RangeLocks.LIMIT, 1, 2);
        for (int round = 0; round < 5000; round++) {
            var struct = ByteBuffer.allocate(RangeRequest.BYTES).order(ByteOrder.nativeOrder());
            random.nextBytes(struct.array());
            struct.putInt(0, 1).put(12, (byte) random.nextInt(6)).put(14, (byte) random.nextInt(2));
            var request = RangeRequest.read(struct).orElseThrow();
            assertThat(RangeRequest.read(ByteBuffer.wrap(request.toBytes()))).contains(request);
            assertThat(nodes.ask(2, request)).hasSize(request.wantsAnswer() ? 1 : 0);
        }
    }
}
