package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.conga.http.Json;
import org.quorate.prediction.Remark;

class RemarkTextsTest {
    @Test
    void everyRemarkHasAChineseText() throws IOException {
        Map<?, ?> chinese = Json.load(Path.of("web/src/zh/what-if.json"), Map.class).orElseThrow();
        assertThat(Remark.values()).allMatch(remark -> chinese.containsKey(remark.text()));
    }
}
