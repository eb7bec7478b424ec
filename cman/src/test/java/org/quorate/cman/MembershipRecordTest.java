package org.quorate.cman;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.EventText;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** A node is a digit, which is also the time of its start. Two nodes are a quorum. */
class MembershipRecordTest {
    private final List<ClusterEvent> events = new ArrayList<>();

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # node | its epochs | the events of the last one | because
        1 | 1      |                          | a node that waits alone has joined nobody
        2 | 23 123 | 1 joined                 | the others see a newcomer
        1 | 123    | 1 joined/quorate         | a newcomer does not take the others for new
        1 | 1 123  | 1 joined/quorate         | nor does one that was alone first
        1 | 1 12   | 2 joined/quorate         | of two, the later one joins
        2 | 2 12   | 2 joined/quorate         | and that one agrees
        1 | 123 12 | 3 was lost               | a loss
        1 | 12 1   | 2 was lost/not quorate   | a loss of quorum
        """)
    void anEpochGivesItsEvents(String self, String epochs, String expected, String because) {
        var record = new MembershipRecord(self, _ -> 0, events::add);
        String before = "";
        int number = 0;
        for (String members : epochs.split(" ")) {
            events.clear();
            record.told(new CmanEvent.EpochInstalled(epoch(++number, before, members)));
            before = members;
        }

        assertThat(events.stream().map(event -> EventText.of(event).replaceFirst(" with .*", ""))
                .collect(Collectors.joining("/"))).as(because).isEqualTo(expected == null ? "" : expected);
    }

    private static Epoch epoch(long number, String before, String now) {
        return new Epoch(number, ids(now).stream().map(id -> new Member(id, name(id), 1, 1, 1, null, null, id.number()))
                .toList(), now.length() > 1, 2, now.length(),
                ids(now).stream().filter(id -> !ids(before).contains(id)).toList(),
                ids(before).stream().filter(id -> !ids(now).contains(id))
                        .map(id -> new Departure(id, name(id), 1, false)).toList(), List.of());
    }

    private static List<NodeId> ids(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toList();
    }

    private static NodeName name(NodeId id) {
        return new NodeName(Integer.toString(id.number()));
    }

    @ParameterizedTest
    @CsvSource({"cman_tool, '', 1", "rgmanager, '', 0", "cman_tool, it hangs, 0"})
    void onlyAnAdministratorsKillIsAnOrder(String program, String why, int orders) {
        new MembershipRecord("1", _ -> 0, events::add).asked(new CmanRequest.Kill("2", why), "root", program);

        assertThat(events).hasSize(orders);
    }
}
