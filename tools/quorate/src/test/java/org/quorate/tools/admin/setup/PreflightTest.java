package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Setting;
import org.quorate.system.Version;

class PreflightTest {
    private static final ClusterPlan PLAN =
            new ClusterPlan("shop", List.of("a", "b"), Optional.empty(), false, Optional.empty());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # on node b              | problem
        user=1000                | b: not logged in as root
        version=ccs_tool 0.1.0   | b: Quorate
        resolves.a=              | b: a does not resolve
        resolves.b=127.0.1.1     | b: b resolves to the loopback address
        resolves.a=10.0.0.9      | b: a resolves to 10.0.0.9, which is not an address of a
        resolves.a=10.0.1.1      | b: a resolves to 10.0.1.1, but to 10.0.0.1 on a
        addresses=10.0.0.1 10.0.0.2 | b: a resolves to 10.0.0.1, which is an address of b
        authkey=BBBB             | b: /etc/cluster/authkey differs
        cluster.conf=            | b: /etc/cluster/cluster.conf is not valid
        running=yes              | b: daemons run
        """)
    void reportsEachFaultOnce(String fact, String problem) {
        assertThat(problems(fact, Optional.empty())).singleElement().asString().startsWith(problem);
    }

    @Test
    void aTokenTimeoutIsWrittenAndMustMatchAnExistingFile() {
        var slow = new ClusterPlan("shop", PLAN.nodes(), Optional.empty(), false, Optional.of(Duration.ofSeconds(30)));
        assertThat(slow.configuration(FencePlan.NONE)).asString().contains("<totem token=\"30000\"/>");

        String file = Base64.getEncoder().encodeToString(PLAN.configuration(FencePlan.NONE));
        assertThat(new Preflight(slow, List.of(NodeFacts.parse("a", "cluster.conf=" + file)))
                .fileProblems(Optional.empty())).singleElement().asString().contains("has another token timeout");
    }

    @Test
    void acceptsOnlyTheFilesOfTheSameSetup() {
        String written = file(PLAN, fencing("old"));
        assertThat(problems(written, Optional.empty())).isEmpty();
        assertThat(problems(written, Optional.of(fencing("old")))).isEmpty();
        assertThat(problems(written, Optional.of(fencing("new")))).singleElement().asString().contains("other fence");
        var bank = new ClusterPlan("bank", PLAN.nodes(), Optional.empty(), false, Optional.empty());
        assertThat(problems(file(bank, FencePlan.NONE),
                Optional.empty())).singleElement().asString().contains("describes cluster bank");
    }

    @Test
    void configurationHasIdsTwoNodeModeAndTheExactPassword() throws IOException {
        String password = "a:b=<&'\" é";
        var config = ClusterConfig.read(PLAN.configuration(fencing(password))).orRefuse("plan");
        assertThat(config.cman().twoNode()).isTrue();
        var device = config.node(2).orElseThrow().methods().getFirst().devices().getFirst();
        assertThat(device.own()).containsExactly(new Setting("plug", "2"));
        assertThat(device.shared()).contains(new Setting("password", password));
    }

    private static FencePlan fencing(String password) {
        return FencePlan.parse(List.of("fence_apc"), List.of("password=" + password, "a:plug=1", "b:plug=2"),
                List.of(), PLAN.nodes(), _ -> Optional.empty());
    }

    private static String file(ClusterPlan plan, FencePlan fencing) {
        return "cluster.conf=" + Base64.getEncoder().encodeToString(plan.configuration(fencing));
    }

    private static List<String> problems(String factOfB, Optional<FencePlan> fencing) {
        String both = "user=0\nversion=ccs_tool " + Version.NUMBER + "\nresolves.a=10.0.0.1\nresolves.b=10.0.0.2\n";
        var preflight = new Preflight(PLAN, List.of(
                NodeFacts.parse("a", both + "addresses=10.0.0.1 10.0.1.1\nauthkey=AAAA"),
                NodeFacts.parse("b", both + "addresses=10.0.0.2\n" + factOfB)));
        return Stream.of(preflight.installationProblems(), preflight.nameProblems(), preflight.fileProblems(fencing))
                .flatMap(List::stream).toList();
    }
}
