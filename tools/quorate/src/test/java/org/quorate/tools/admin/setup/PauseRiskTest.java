package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;

class PauseRiskTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final PauseRisk RISK = new PauseRisk(List.of("a", "b"));

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # watchdog | agent       | facts of a                                    | risk  | because
        true       | none        | hypervisor=kvm                                | true  | a watchdog alone
        true       | fence_virsh | hypervisor=kvm                                | false | the hypervisor fences
        false      | fence_scsi  | hypervisor=kvm                                | true  | only disks are fenced
        true       | none        | hypervisor=                                   | false | a physical machine
        false      | none        | hypervisor=kvm                                | false | a person fences
        true       | none        | hypervisor=kvm cluster.conf=AA==              | true  | Ansible writes it first
        true       | none        | hypervisor=kvm authkey=AA==                   | true  | a key is no cluster
        true       | none        | hypervisor=kvm authkey=AA== cluster.conf=AA== | false | the setup is repeated
        """)
    void onlyANewClusterOfVirtualMachinesWithoutADeviceHasIt(boolean watchdog, String agent, String facts, boolean risk,
            String because) throws IOException {
        var plan = new ClusterPlan("shop", NODES, Optional.empty(), watchdog, Optional.empty());
        var fencing = agent.equals("none") ? FencePlan.NONE : FencePlan.parse(List.of(agent),
                List.of("ip=host", "a:plug=a", "b:plug=b", "c:plug=c"), List.of(), NODES, _ -> Optional.empty());
        var preflight = new Preflight(plan,
                List.of(NodeFacts.parse("a", facts.replace(' ', '\n')), NodeFacts.parse("b", "hypervisor=")));

        assertThat(PauseRisk.of(preflight, ClusterConfig.read(plan.configuration(fencing)).orRefuse("plan")).machines())
                .as(because).isEqualTo(risk ? List.of("a") : List.of());
    }

    @Test
    void withoutATerminalTheRefusalNamesTheOption() {
        assertThat(RISK.problems(Optional.empty())).singleElement().asString().startsWith("a, b: ")
                .contains("hypervisor's fence agent", "--never-paused");
    }

    @ParameterizedTest
    @CsvSource({"y, true", "' YES ', true", "n;y, false", "';', false", ";maybe;y, true"})
    void onlyAYesAcceptsIt(String answers, boolean accepted) {
        var terminal = new ScriptedTerminal(answers.split(";"));

        assertThat(RISK.problems(Optional.of(terminal)).isEmpty()).isEqualTo(accepted);
        assertThat(terminal.screen.getFirst()).contains("a, b", "run twice");
    }

    @Test
    void withoutTheRiskNothingIsAsked() {
        var terminal = new ScriptedTerminal();

        assertThat(new PauseRisk(List.of()).problems(Optional.of(terminal))).isEmpty();
        assertThat(terminal.screen).isEmpty();
    }
}
