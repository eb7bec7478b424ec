package org.quorate.tools.admin.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.health.HealthProblem;
import org.quorate.tools.admin.Quorate;

class AcceptancesTest {
    private static final byte[] FILE = """
            <cluster name="c" config_version="7">
              <clusternodes><clusternode name="n1" nodeid="1"/></clusternodes>
              <accepted_warning kind="locked" until="1970-01-01T00:00:01Z" reason="ended"/>
            </cluster>
            """.getBytes(UTF_8);
    private static final Instant END = Instant.ofEpochSecond(9);

    private static HealthProblem lacks(String node) {
        return new HealthProblem("node-lacks", "warning", "service:web", List.of("web", node), "", "", "", 0, "");
    }

    private static List<AcceptedWarning> in(byte[] file) {
        return AcceptedWarning.inForce(ClusterConfig.read(file).config().orElseThrow().root(), 0);
    }

    @Test
    void replacesAnEarlierAcceptanceAndDropsThoseThatHaveEnded() throws IOException {
        byte[] first = new Acceptances(FILE, 2000).with(List.of(lacks("n1"), lacks("n10")), END, "old");
        byte[] second = new Acceptances(first, 2000).with(List.of(lacks("n1")), END, "<\"中&");
        assertThat(in(second)).containsExactly(new AcceptedWarning("node-lacks", "web n10", 9000, "old"),
                new AcceptedWarning("node-lacks", "web n1", 9000, "<\"中&"));
        assertThat(ClusterConfig.read(second).config().orElseThrow().version()).isEqualTo(9);
        assertThat(in(new Acceptances(second, 2000).without("node-lacks", List.of("n1"))))
                .map(AcceptedWarning::names).containsExactly("web n10");
    }

    @Test
    void withdrawsOnlyWhatIsAccepted() {
        assertThatThrownBy(() -> new Acceptances(FILE, 2000).without("locked", List.of()))
                .hasMessageStartingWith("no such warning is accepted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locked", "locked --for 1d", "locked --reason x", "locked --reason x --for 0d",
        "locked --reason x --for 367d", "locked --reason x --for soon", "--withdraw", "locked --withdraw --for 1d"})
    void refusesWrongUsageInOneLine(String line) {
        var err = new StringWriter();
        assertThat(Quorate.commandLine().setErr(new PrintWriter(err)).execute(("accept " + line).split(" ")))
                .isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1);
    }
}
