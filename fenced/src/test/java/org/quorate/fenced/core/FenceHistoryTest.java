package org.quorate.fenced.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage.Fenced;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

class FenceHistoryTest {
    /** Each digit is a node in the fence domain. A newcomer may know nothing, so it does not count among the three. */
    @ParameterizedTest
    @CsvSource({
        "123456, 123456, 123",
        "123456, 2456,   245",
        "3456,   123456, 12345",
        "12345,  123456, 123",
        "'',     123456, 123456"})
    void threeMembersOfTheLastEpochTellIt(String before, String now, String tellers) {
        var present = epochOf(now);

        assertThat(present.groupMembers(DomainView.GROUP).stream().filter(self -> {
            var history = new FenceHistory();
            history.learn(new Fenced(new NodeId(9), 1, "agent", new NodeId(1), 0));
            history.install(epochOf(before), self, present);
            return !history.toTell().isEmpty();
        })).containsExactlyElementsOf(ids(tellers));
    }

    private static List<NodeId> ids(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toList();
    }

    private static Epoch epochOf(String digits) {
        var members = ids(digits).stream().map(id -> new Member(id, new NodeName("node" + id), 1, 1, 1,
                new TreeMap<>(Map.of(DomainView.GROUP, 1L)), List.of(), 0)).toList();
        return new Epoch(1, members, true, 1, members.size(), List.of(), List.of(), List.of());
    }
}
