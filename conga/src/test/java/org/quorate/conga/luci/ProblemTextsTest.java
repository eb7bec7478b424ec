package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.conga.http.Json;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;

class ProblemTextsTest {
    @Test
    void everyKindHasChineseTexts() throws IOException {
        Map<?, ?> chinese = Json.load(Path.of("web/src/zh/problems.json"), Map.class).orElseThrow();
        assertThat(ProblemKind.values()).allMatch(kind -> chinese.containsKey("problem." + kind.text())
                && chinese.containsKey("remedy." + kind.text()));
        assertThat(Remedy.values()).allMatch(remedy -> chinese.containsKey("remedy." + remedy.text()));
    }
}
