package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.time.Moment;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;

class GroupOutboxTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final List<String> STEPS = List.of("a", "a", "a", "a", "large", "busy", "idle", "wait", "epoch",
            "stale");

    private final List<List<Long>> deliveries = new ArrayList<>();
    private Moment now = Moment.START;
    private final GroupOutbox outbox = new GroupOutbox(this::deliver, () -> now);
    /** The epoch that each message was given for, by its id less one. */
    private final List<Long> epochs = new ArrayList<>();
    private long epoch;

    /** Messages are numbered from 1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            an idle manager             | a idle a idle          | 1, 2
            one event, several messages | a a a idle             | 1 2 3
            a backlog                   | a busy a busy a idle   | 1 2 3
            a long backlog              | a wait a wait busy a   | 1 2
            a new epoch                 | a a epoch a a idle     | 1 2, 3 4
            a message of the last epoch | a stale a idle         | 1, 2, 3
            a large message             | a a large              | 1 2, 3
            """)
    void batchesWhileBusy(String title, String steps, String expected) {
        take("epoch");
        List.of(steps.split(" ")).forEach(this::take);

        assertThat(deliveries.stream().map(ids -> ids.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "))).as(title).isEqualTo(expected);
    }

    @Test
    void sendsAFullBatchDespiteABacklog() {
        take("epoch");
        IntStream.range(0, GroupOutbox.FULL_BYTES / 16).forEach(_ -> take("a"));

        assertThat(deliveries).isNotEmpty().allMatch(ids -> ids.size() > 1);
    }

    @Test
    void deliversEveryMessageOnceAndInOrder() {
        var random = new Random(FIRST_SEED + 1);
        take("epoch");
        IntStream.range(0, 5000).forEach(_ -> take(STEPS.get(random.nextInt(STEPS.size()))));
        take("idle");

        assertThat(deliveries).anyMatch(ids -> ids.size() > 1);
        assertThat(deliveries.stream().flatMap(List::stream).toList()).hasSameSizeAs(epochs).isSorted()
                .doesNotHaveDuplicates();
    }

    private void take(String step) {
        switch (step) {
            case "a" -> add(epoch, "");
            case "large" -> add(epoch, "x".repeat(GroupOutbox.FULL_BYTES));
            case "stale" -> add(epoch - 1, "");
            case "busy" -> outbox.eventHandled(true);
            case "idle" -> outbox.eventHandled(false);
            case "wait" -> now = now.plus(GroupOutbox.LONGEST_WAIT.dividedBy(2).plus(Duration.ofNanos(1)));
            case "epoch" -> epoch++;
            default -> throw new IllegalArgumentException(step);
        }
    }

    private void add(long inEpoch, String text) {
        epochs.add(inEpoch);
        outbox.add(inEpoch, new GroupMessage.Reply(1, 1, epochs.size(), ServiceResult.SUCCESS, 0, text));
    }

    private void deliver(long inEpoch, byte[] packed) {
        var ids = Messages.split(packed).stream().map(GroupOutboxTest::idOf).toList();
        assertThat(ids).allMatch(id -> epochs.get(id.intValue() - 1) == inEpoch, "was given for epoch " + inEpoch);
        deliveries.add(ids);
    }

    private static long idOf(byte[] packed) {
        try {
            return ((GroupMessage.Reply) GroupWire.ALL.unpack(packed)).id();
        } catch (MalformedFrameException malformed) {
            throw new AssertionError(malformed);
        }
    }
}
