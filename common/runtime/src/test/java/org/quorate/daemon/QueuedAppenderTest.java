package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(60)
class QueuedAppenderTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Logger logger = (Logger) LoggerFactory.getLogger("test");
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final CountDownLatch place = new CountDownLatch(1);
    private final CountDownLatch begun = new CountDownLatch(1);
    private final QueuedAppender appender = new QueuedAppender("test", event -> {
        begun.countDown();
        try {
            place.await();
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
        written.add(event.getFormattedMessage());
    });

    @AfterEach
    void stop() {
        place.countDown();
        appender.stop();
    }

    @Test
    void keepsTheOrder() {
        place.countDown();
        appender.start();
        for (int i = 0; i < 1000; i++) {
            log(Level.INFO, "line " + i);
        }
        appender.flush(LONG);
        assertThat(written).hasSize(1000).startsWith("line 0").endsWith("line 999");
    }

    @Test
    void countsDroppedLinesAndKeepsErrorsWhileTheSinkHangs() throws Exception {
        appender.start();
        log(Level.INFO, "first");
        begun.await();
        for (int i = 0; i < QueuedAppender.MOST_LINES + 5; i++) {
            log(Level.INFO, "line " + i);
        }
        log(Level.ERROR, "error");
        appender.flush(Duration.ZERO);
        assertThat(written).isEmpty();
        place.countDown();
        appender.flush(LONG);
        assertThat(written)
                .startsWith("first", "5 log lines were dropped because the log was too slow or had no room", "line 0")
                .endsWith("line " + (QueuedAppender.MOST_LINES - 1), "error");
    }

    @Test
    void flushesOnStop() {
        appender.start();
        log(Level.INFO, "last");
        appender.stop();
        place.countDown();
        appender.flush(LONG);
        assertThat(written).containsExactly("last");
    }

    private void log(Level level, String text) {
        appender.doAppend(new LoggingEvent("test", logger, level, text, null, null));
    }
}
