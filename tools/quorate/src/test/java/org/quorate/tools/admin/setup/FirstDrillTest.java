package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;

class FirstDrillTest {
    private static FirstDrill drill(String names, String agent, boolean watchdog) throws IOException {
        var nodes = List.of(names.split(" "));
        var fencing = agent.equals("none") ? FencePlan.NONE : FencePlan.parse(List.of(agent),
                nodes.stream().map(node -> node + ":ip=board-" + node).toList(), List.of(), nodes,
                _ -> Optional.empty());
        return new FirstDrill(ClusterConfig.read(new ClusterPlan("shop", nodes, Optional.empty(), watchdog,
                Optional.empty()).configuration(fencing)).orRefuse("plan"));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | agent         | watchdog | possible | because
        a b     | fence_ipmilan | false    | true     | boards reset their nodes
        a b c   | none          | true     | true     | so do watchdogs
        a b     | fence_scsi    | false    | true     | storage fencing gets watchdogs
        a b     | none          | false    | false    | only a person fences
        a       | fence_ipmilan | false    | false    | no other node could watch
        """)
    void itNeedsSomethingThatResetsANode(String nodes, String agent, boolean watchdog, boolean possible, String because)
            throws IOException {
        assertThat(drill(nodes, agent, watchdog).isPossible()).as(because).isEqualTo(possible);
    }

    @Test
    void theAdviceNamesTheCommandAndWhatAPairLosesWithoutIt() throws IOException {
        assertThat(drill("a b c", "fence_ipmilan", false).advice()).singleElement().asString()
                .contains("'quorate drill --fence'");
        assertThat(drill("a b", "fence_ipmilan", false).advice().getLast()).contains("22 s longer");
        assertThat(drill("a b", "fence_virsh", false).advice().getLast()).contains("43 s longer");
    }

    @Test
    void enterAloneResetsNoNode() throws IOException {
        var terminal = new ScriptedTerminal("");

        assertThat(drill("a b", "fence_ipmilan", false).isWanted(terminal, Optional.of("a"))).isFalse();
        assertThat(terminal.screen.getFirst()).contains("a last, which ends this login", "wrong plug");
    }
}
