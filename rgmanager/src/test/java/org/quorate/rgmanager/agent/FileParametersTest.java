package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.ValueFiles;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.slf4j.LoggerFactory;

class FileParametersTest {
    @TempDir
    private Path folder;
    private AgentRuns agents;
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final List<Logger> loggers = List.of((Logger) LoggerFactory.getLogger(AgentRuns.class),
            (Logger) LoggerFactory.getLogger(ValueFiles.class));

    @BeforeEach
    void listen() {
        log.start();
        for (var logger : loggers) {
            logger.setLevel(Level.INFO);
            logger.addAppender(log);
        }
    }

    @BeforeEach
    void installAgent() throws IOException {
        var agent = Files.writeString(folder.resolve("db.sh"), """
                #!/bin/sh
                [ "$1" != status ] || { echo "error: $OCF_RESKEY_word is refused"; exit 1; }
                [ "$OCF_RESKEY_word" = 's3 $(cret' ]
                """);
        assertThat(agent.toFile().setExecutable(true)).isTrue();
        agents = new AgentRuns(folder, folder);
    }

    @AfterEach
    void close() {
        agents.close();
        for (var logger : loggers) {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }

    private AgentEnded run(String operation) {
        var ended = new CompletableFuture<AgentEnded>();
        agents.start(ServiceName.parse("db"), new RunAgent("service:db/db:a", "db.sh", "db", "a", operation, List.of(),
                0, Map.of("OCF_RESKEY_word", "from-file:" + folder.resolve("word")), Duration.ZERO), ended::complete);
        return ended.join();
    }

    @Test
    void theAgentGetsTheValueAndNobodyElseDoes() throws IOException {
        Files.writeString(folder.resolve("word"), "\ufeffs3 $(cret\r\n");

        assertThat(run("start").exitCode()).isZero();
        assertThat(run("status").output()).contains("is refused").doesNotContain("cret");
        await().untilAsserted(() -> assertThat(List.copyOf(log.list).toString()).contains("is refused"));
        assertThat(List.copyOf(log.list).toString()).doesNotContain("cret");
    }

    @Test
    void furtherLinesAreIgnoredWithOneWarning() throws IOException {
        Files.writeString(folder.resolve("word"), "s3 $(cret\nolder\n");

        assertThat(run("start").exitCode()).isZero();
        run("stop");
        assertThat(log.list).singleElement().asString().contains("word:1:", "the others are ignored");
    }

    @Test
    void aLostFileFailsAStartButNoStop() throws IOException {
        Files.writeString(folder.resolve("word"), "s3 $(cret");
        run("start");

        Files.delete(folder.resolve("word"));

        assertThat(run("stop").exitCode()).isZero();
        assertThat(run("start").output()).endsWith("/word: no such file");
    }
}
