package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

/** Log lines in RHCS's format, for monitoring scripts. */
class ClassicLinesTest {
    private final LoggerContext context = new LoggerContext();

    private LoggingEvent event(String logger) {
        var event = new LoggingEvent("", context.getLogger(logger), Level.INFO, "State change: node2 UP", null, null);
        event.setInstant(Instant.from(LocalDateTime.of(2026, 12, 5, 0, 1, 8).atZone(ZoneId.systemDefault())));
        return event;
    }

    private String written(String logger) {
        return new String(new LogFormat("rgmanager").encode(event(logger)), StandardCharsets.UTF_8);
    }

    @Test
    void theFileHasThemInTheFormOfRhcsAndAllElseInItsOwn() {
        assertThat(written(ClassicLines.logger().getName())).isEqualTo(
                "Dec 05 00:01:08 rgmanager State change: node2 UP\n");
        assertThat(written("org.quorate.other")).isEqualTo(
                "2026-12-05 00:01:08.000 rgmanager INFO  State change: node2 UP\n");
    }

    @Test
    void aStackTraceFollowsItsLine() {
        var event = event("org.quorate.other");
        event.setThrowableProxy(new ThrowableProxy(new IllegalStateException("wrong")));
        assertThat(new LogFormat("dlmd").encode(event)).asString(StandardCharsets.UTF_8)
                .contains(" UP\njava.lang.IllegalStateException: wrong\n\tat ").endsWith(")\n");
    }

    @Test
    void nobodyElseHasThem() {
        var filter = new ClassicLines.Without();
        assertThat(filter.decide(event(ClassicLines.logger().getName()))).isEqualTo(FilterReply.DENY);
        assertThat(filter.decide(event("org.quorate.other"))).isEqualTo(FilterReply.NEUTRAL);
    }
}
