package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.time.Moment;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;

class GroupOutboxTest {
    private static final List<String> STEPS = List.of("a", "a", "a", "a", "large", "busy", "idle", "wait", "epoch",
            "new1", "new2", "new1", "new2", "stale");

    private final List<List<Long>> deliveries = new ArrayList<>();
    private Moment now = Moment.START;
    private final GroupOutbox outbox = new GroupOutbox(this::deliver, () -> now);
    /** The epoch that each message was given for, by its id less one. */
    private final List<Long> epochs = new ArrayList<>();
    private long epoch;

    /** Nodes 1 and 2 have a manager, node 3 has none. Messages are numbered from 1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            an idle manager             | new1 new2 a idle a idle          | 1, 2
            one event, several messages | new1 new2 a a a idle             | 1 2 3
            a backlog                   | new1 new2 a busy a busy a idle   | 1 2 3
            a long backlog              | new1 new2 a wait a wait busy a   | 1 2
            a report is missing         | new1 a a                         | 1, 2
            a manager of release 0.2.0  | new1 old2 a a                    | 1, 2
            a report of the last epoch  | new1 late2 a a                   | 1, 2
            a new epoch                 | new1 new2 a a epoch a a          | 1 2, 3, 4
            a message of the last epoch | new1 new2 a stale a idle         | 1, 2, 3
            a large message             | new1 new2 a a large              | 1 2, 3
            """)
    void batchesWhileBusyIfAllManagersReadBatches(String title, String steps, String expected) {
        take("epoch");
        List.of(steps.split(" ")).forEach(this::take);

        assertThat(deliveries.stream().map(ids -> ids.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "))).as(title).isEqualTo(expected);
    }

    @Test
    void sendsAFullBatchDespiteABacklog() {
        List.of("epoch", "new1", "new2").forEach(this::take);
        IntStream.range(0, GroupOutbox.FULL_BYTES / 16).forEach(_ -> take("a"));

        assertThat(deliveries).isNotEmpty().allMatch(ids -> ids.size() > 1);
    }

    @Test
    void deliversEveryMessageOnceAndInOrder() {
        var random = new Random(1);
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
            case "epoch" -> outbox.installed(new Epoch(++epoch, List.of(member(1), member(2), member(3)), true, 2, 3,
                    List.of(), List.of(), List.of()));
            case "new1" -> outbox.reported(epoch, 1, report(GroupMessage.Report.BATCHES));
            case "new2" -> outbox.reported(epoch, 2, report(GroupMessage.Report.BATCHES));
            case "old2" -> outbox.reported(epoch, 2, report(1));
            case "late2" -> outbox.reported(epoch - 1, 2, report(GroupMessage.Report.BATCHES));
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

    private static Member member(int id) {
        Map<String, Long> groups = id == 3 ? Map.of() : Map.of(ManagerMembers.GROUP, 1L);
        return new Member(new NodeId(id), new NodeName("n" + id), 1, 1, 1, new TreeMap<>(groups), List.of(), 0);
    }

    private static GroupMessage.Report report(int rules) {
        return new GroupMessage.Report(false, null, null, null, null, false, 0, 0, null, null, rules, false, null);
    }
}
