package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.network.ArbiterAddress;

class WatchdogSetupTest {
    private static final List<String> THREE = List.of("a", "b", "c");
    private static final ClusterPlan PLAN = new ClusterPlan("shop", THREE, Optional.empty(), true, Optional.empty());

    @Test
    void twoNodesNeedAnArbiter() throws IOException {
        var two = List.of("a", "b");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ClusterPlan("shop", two, Optional.empty(), true, Optional.empty()))
                .withMessageEndingWith("add --arbiter");

        var bytes = new ClusterPlan("shop", two, ArbiterAddress.parse("third"), true, Optional.empty())
                .configuration(FencePlan.NONE);
        assertThat(bytes).asString().contains("<fence_daemon watchdog=\"/dev/watchdog\"/>");
        assertThat(ClusterConfig.read(bytes).orRefuse("plan").cman().twoNode()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # facts                     | warning
        watchdog=yes hypervisor=    | ''
        hypervisor=                 | a: /dev/watchdog does not exist, .*softdog.*CPUs are all stuck.*
        watchdog=yes hypervisor=kvm | a is a virtual machine .kvm.*run beside the new ones.*fence agent
        """)
    void warnsOfAWeakWatchdog(String facts, String warning) {
        var preflight = new Preflight(PLAN, List.of(NodeFacts.parse("a", facts.replace(' ', '\n'))));
        assertThat(String.join("\n", preflight.watchdogWarnings())).matches(warning);
    }

    @Test
    void doesNotPassOffAnExistingFileWithoutWatchdog() {
        assertThat(problems(PLAN)).isEmpty();
        assertThat(problems(new ClusterPlan("shop", THREE, Optional.empty(), false, Optional.empty())))
                .singleElement().asString()
                .contains("has no watchdog");
    }

    private static List<String> problems(ClusterPlan existing) {
        String file = Base64.getEncoder().encodeToString(existing.configuration(FencePlan.NONE));
        return new Preflight(PLAN, List.of(NodeFacts.parse("a", "cluster.conf=" + file)))
                .fileProblems(Optional.empty());
    }
}
