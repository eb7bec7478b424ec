package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.ccs.DraftTest;

class DraftFaultsTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # blocks the start | new   | disabled | needs force | because
        true               | true  | false    | true        | a mistyped path would take the service down
        true               | false | false    | false       | an old fault holds up no other change
        true               | true  | true     | false       | a service may be defined before it is installed
        false              | true  | true     | true        | a unit starts at boot even if its service is disabled
        """)
    void aNewFaultNeedsForce(boolean blocks, boolean isNew, boolean disabled, boolean needsForce, String because) {
        var faults = new DraftFaults(List.of(DraftTest.none("n1", ""),
                new DraftTest("n2", List.of(new DraftTest.Fault("service:web", "the fault", blocks, isNew)), "",
                        List.of())));

        var effect = faults.effect(_ -> disabled);

        assertThat(effect.objections()).as(because).hasSize(needsForce ? 1 : 0);
        assertThat(effect.lines().contains("Warning: the fault")).isEqualTo(isNew);
        assertThat(faults.lacking()).isEqualTo(blocks ? Map.of("service:web", List.of("n2")) : Map.of());
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "false, true, false", "true, false, false"})
    void onlyANewEssentialResourceIsRefusedForGood(boolean isNew, boolean essential, boolean refused) {
        var faults = new DraftFaults(List.of(new DraftTest("n2",
                List.of(new DraftTest.Fault("", "its disk", false, isNew, essential)), "", List.of())));

        assertThat(catchThrowable(faults::requireNoEssential) instanceof WrongInput).isEqualTo(refused);
    }

    @Test
    void saysOnceWhatSeveralNodesLack() {
        var faults = new DraftFaults(List.of(lacking("n1", "/opt/n10"), lacking("n2", "/opt/other"),
                lacking("n10", "/opt/n10")));

        assertThat(faults.effect(_ -> false).objections())
                .containsExactly("n1 has no /opt/n10; likewise for n10", "n2 has no /opt/other");
    }

    private static DraftTest lacking(String node, String file) {
        return new DraftTest(node, List.of(new DraftTest.Fault("service:web", node + " has no " + file, true, true)),
                "", List.of());
    }

    @Test
    void notTestedIsNotPassed() {
        assertThat(new DraftFaults(List.of(DraftTest.none("n1", "a mount hangs"))).effect(_ -> true).objections())
                .containsExactly("n1 has not tested the change: a mount hangs");
    }
}
