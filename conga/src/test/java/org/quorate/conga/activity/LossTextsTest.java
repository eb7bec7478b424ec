package org.quorate.conga.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.conga.http.Json;
import org.quorate.event.EventKinds;
import org.quorate.event.loss.Advice;
import org.quorate.event.loss.Basis;

class LossTextsTest {
    @Test
    void everyReasoningAndAdviceHasAChineseText() throws IOException {
        Map<?, ?> chinese = Json.load(Path.of("web/src/zh/losses.json"), Map.class).orElseThrow();

        assertThat(Basis.values()).allMatch(one -> chinese.containsKey("basis." + EventKinds.nameOf(one)));
        assertThat(Advice.values()).allMatch(one -> chinese.containsKey("advice." + EventKinds.nameOf(one)));
    }
}
