package org.quorate.tools.admin.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;

class LostNodeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # n2 is   | owner | two_node | interrupts | warns of the race
          lost    | n2    | true     | true       | true
          lost    | n2    | false    | true       | false
          lost    | n1    | true     | false      | true
          offline | n1    | true     | false      | false
        """)
    void thePreviewOfAFencingNamesWhatMayStillRun(String state, String owner, boolean twoNode, boolean interrupts,
            boolean races) {
        String preview = String.join("\n", LostNode.effectOfFencing(status(state, owner), "n2", twoNode).lines());

        assertThat(preview.contains("service:web is interrupted, if it still runs on n2")).isEqualTo(interrupts);
        assertThat(preview.contains("No running service is interrupted")).isEqualTo(!interrupts);
        assertThat(preview.contains("both can go off")).isEqualTo(races);
    }

    private static ClusterStatus status(String state, String owner) {
        return new ClusterStatus("shop", "n1", 7, new ClusterStatus.Quorum(1, true, 1, 1, 1, -1),
                List.of(new ClusterStatus.Node("n2", 2, 1, state, false, false, 7, 0, 0, List.of())), true, false,
                List.of(new ClusterStatus.Service("service:web", "started", owner, "", 0, 0, false, false)), List.of(),
                Evidence.NONE);
    }
}
