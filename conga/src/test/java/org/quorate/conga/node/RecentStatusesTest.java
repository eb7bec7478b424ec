package org.quorate.conga.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ClusterStatus;

class RecentStatusesTest {
    private final RecentStatuses recent = new RecentStatuses();

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        a1 b2                   | true  | true  | 1 | one service moved
        a1 b2                   | false | false | 2 | the caller takes no patches
        a2 b1,a1 b2             | true  | true  | 1 | another poller saw a status in between
        a2 b1,a3 b1,a4 b1,a5 b1 | true  | false | 2 | the tag is too old
        a1                      | true  | false | 1 | a service was removed
        b1 a1                   | true  | false | 2 | the order changed
        """)
    void pollerEndsUpWithTheLatestStatus(String steps, boolean patches, boolean patch, int sent, String why) {
        var first = status("a1 b1");
        String tag = recent.answer(first, "", true).tag();
        var later = Stream.of(steps.split(",")).map(RecentStatusesTest::status).toList();
        later.forEach(one -> recent.answer(one, "", true));

        var answer = recent.answer(later.getLast(), tag, patches);

        var received = answer.changed().getFirst();
        assertThat(answer.patch()).as(why).isEqualTo(patch);
        assertThat(received.services()).hasSize(sent);
        assertThat(patch ? first.patchedBy(received) : received).isEqualTo(later.getLast());
        assertThat(recent.answer(later.getLast(), answer.tag(), patches).changed()).isEmpty();
    }

    private static NodeStatus status(String owners) {
        return NodeStatus.stopped(List.of()).withServices(Stream.of(owners.split(" ")).map(pair -> pair.split(""))
                .map(pair -> new ClusterStatus.Service(pair[0], "started", pair[1], "", 0, 0, false, false)).toList());
    }
}
