package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.wire.arbiter.ArbiterKey;

class ArbiterFactsTest {
    private static final ClusterPlan PLAN = plan("third", "a", "b");
    private static final String KEY = ArbiterKey.generate("shop").line();
    private static final String OTHER_KEY = ArbiterKey.generate("shop").line();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # arbiter | node a            | node b                   | problem
        ''        | ''                | ''                       | ''
        key=KEY   | arbiter.key=KEY   | ''                       | ''
        key=KEY   | arbiter.key=KEY   | cluster.conf=third       | ''
        user=1000 | ''                | ''                       | third: not logged in as root
        version=  | ''                | ''                       | third: quorate-arbiter does not run
        ''        | ''                | resolves.third=          | b: third does not resolve
        ''        | ''                | resolves.third=10.0.0.2  | b: the arbiter third is this node
        ''        | ''                | resolves.third=127.0.0.1 | b: the arbiter third is this node
        key=KEY   | ''                | ''                       | third: already serves a cluster named shop
        ''        | arbiter.key=KEY   | ''                       | third: does not know the nodes'
        key=KEY   | arbiter.key=OTHER | ''                       | third: does not know the nodes'
        key=KEY   | arbiter.key=KEY   | arbiter.key=OTHER        | b: /etc/cluster/arbiter.key differs
        ''        | ''                | cluster.conf=fourth      | b: /etc/cluster/cluster.conf does not name this
        """)
    void reportsEachFaultOnce(String onArbiter, String onA, String onB, String problem) {
        var preflight = new Preflight(PLAN, List.of(node("a", "10.0.0.1", onA), node("b", "10.0.0.2", onB)));
        var arbiter = new ArbiterFacts(NodeFacts.parse("third", "user=0\nversion=1\n" + onArbiter.replace("KEY", KEY)));
        assertThat(Stream.of(preflight.fileProblems(Optional.empty()), arbiter.problems(preflight))
                .flatMap(List::stream)).hasSize(problem.isEmpty() ? 0 : 1).allMatch(line -> line.startsWith(problem));
    }

    @Test
    void anArbiterTakesThePlaceOfTwoNodeMode() throws IOException {
        var config = ClusterConfig.read(plan("third:6000", "a", "b").configuration(FencePlan.NONE)).orRefuse("plan");
        assertThat(config.cman().twoNode()).isFalse();
        assertThat(config.cman().expectedVotes()).isEqualTo(3);
        assertThat(QuorumDiskConfig.of(config).orElseThrow().arbiter()).contains(new ArbiterAddress("third", 6000));
    }

    @Test
    void refusesAnArbiterThatIsOfNoUse() {
        assertThatIllegalArgumentException().isThrownBy(() -> plan("third", "a")).withMessageContaining("single node");
        assertThatIllegalArgumentException().isThrownBy(() -> plan("b", "a", "b").configuration(FencePlan.NONE))
                .withMessageContaining("is a node of this cluster");
    }

    private static ClusterPlan plan(String arbiter, String... nodes) {
        return new ClusterPlan("shop", List.of(nodes), ArbiterAddress.parse(arbiter), false, Optional.empty());
    }

    private static NodeFacts node(String name, String address, String fact) {
        var parts = fact.split("=");
        String line = switch (parts[0]) {
            case "arbiter.key" -> file(parts[0], (parts[1].equals("KEY") ? KEY : OTHER_KEY).getBytes(UTF_8));
            case "cluster.conf" -> file(parts[0], plan(parts[1], "a", "b").configuration(FencePlan.NONE));
            default -> fact;
        };
        return NodeFacts.parse(name, "resolves.third=10.0.0.3\naddresses=" + address + "\n" + line);
    }

    private static String file(String name, byte[] bytes) {
        return name + "=" + Base64.getEncoder().encodeToString(bytes);
    }
}
