package org.quorate.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent.GroupHeard;
import org.quorate.simulation.world.WorldEvent.GroupTold;

/** Node 1 has sent the messages 1 and 2, and node 2 the message 3. */
class GroupsHearNoGapTest {
    private static final String GROUP = "fence";

    private final Invariant rule = new GroupsHearNoGap();

    @ParameterizedTest(name = "one node hears {0}, the other {1}")
    @CsvSource({"1 3 2, 1 3 2, false", "1 3 2, 1, false", "3, 3 1, false", "2, 2, true", "1 3 2, 1 2, true",
        "1 3, 3, true", "1 3, 3 1, true"})
    void onlyTheLastMessagesMayBeLost(String first, String second, boolean broken) {
        List.of(new GroupTold(new NodeId(1), GROUP, 1), new GroupTold(new NodeId(1), GROUP, 2),
                new GroupTold(new NodeId(2), GROUP, 3)).forEach(rule::judge);

        var faults = Stream.concat(heard(1, first), heard(2, second)).flatMap(one -> rule.judge(one).stream()).toList();

        assertThat(!faults.isEmpty()).isEqualTo(broken);
    }

    private static Stream<GroupHeard> heard(int node, String messages) {
        return Stream.of(messages.split(" ")).map(Integer::parseInt)
                .map(message -> new GroupHeard(new NodeId(node), GROUP, message));
    }
}
