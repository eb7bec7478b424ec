package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;
import org.quorate.health.Survey;

class ProblemTextsTest {
    @Test
    void everyKindHasChineseTexts() throws IOException {
        Map<?, ?> chinese = Json.load(Path.of("web/src/zh/problems.json"), Map.class).orElseThrow();
        assertThat(ProblemKind.values()).allMatch(kind -> chinese.containsKey("problem." + kind.text())
                && chinese.containsKey("remedy." + kind.text()));
        assertThat(Remedy.values()).allMatch(remedy -> chinese.containsKey("remedy." + remedy.text()));
    }

    @Test
    void judgesTheStatusOfAnOlderRicci() throws IOException {
        var status = Json.read("""
                {"cluster": "c", "node": "n1", "quorum": {"quorate": true}, "nodes": [], "servicesKnown": true,
                 "services": [{"name": "service:web", "state": "stopped"}], "tasks": []}""".getBytes(UTF_8),
                NodeStatus.class);
        assertThat(Health.of(Survey.local(status.view())).problems()).map(HealthProblem::title)
                .containsExactly("web is down");
    }
}
