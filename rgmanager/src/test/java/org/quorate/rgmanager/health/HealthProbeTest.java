package org.quorate.rgmanager.health;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.resource.HealthTarget;
import org.quorate.system.ProcessSession;

class HealthProbeTest {
    private static HealthProbe.Answer ask(String target, int seconds) throws InterruptedException {
        return new HealthProbe(HealthTarget.parse(target).orElseThrow(), Duration.ofSeconds(seconds)).run()
                .orElseThrow();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        HTTP/1.1 204 No Content | true  | HTTP 204
        HTTP/1.1 302 Found      | true  | HTTP 302
        HTTP/1.0 404 Not Found  | false | HTTP 404
        HTTP/1.1 503 Busy       | false | HTTP 503
        SSH-2.0-OpenSSH         | false | the answer is not HTTP
        """)
    void aWebServerIsJudgedByItsStatus(String status, boolean passes, String text) throws Exception {
        try (var server = listen()) {
            var request = new FutureTask<>(() -> {
                try (var client = server.accept()) {
                    var head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII)).lines()
                            .takeWhile(line -> !line.isEmpty()).toList();
                    client.getOutputStream().write((status + "\r\nLocation: /x\r\n\r\n").getBytes(US_ASCII));
                    return head.getFirst();
                }
            });
            Thread.startVirtualThread(request);

            assertThat(ask("HTTP://127.0.0.1:" + server.getLocalPort() + "/gr\u00fcn?a=1", 30))
                    .isEqualTo(new HealthProbe.Answer(passes, text));
            assertThat(request.get()).isEqualTo("GET /gr%C3%BCn?a=1 HTTP/1.1");
        }
    }

    @Test
    void aServerThatHangsHasAnOpenPortButGivesNoAnswer() throws Exception {
        try (var server = listen()) {
            assertThat(ask("tcp://127.0.0.1:" + server.getLocalPort(), 30).passes()).isTrue();
            assertThat(ask("http://127.0.0.1:" + server.getLocalPort(), 1))
                    .isEqualTo(new HealthProbe.Answer(false, "no answer within 1 s"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /bin/sh -c 'exit 0'                  | 30 | true  | exit status 0
        /bin/sh -c 'echo no table; exit 4'   | 30 | false | exit status 4: no table
        /bin/sleep 60                        | 1  | false | no answer within 1 s
        """)
    void aProgramIsJudgedByItsExitStatus(String command, int seconds, boolean passes, String text) throws Exception {
        assertThat(ask(command, seconds)).isEqualTo(new HealthProbe.Answer(passes, text));
    }

    @Test
    void aMissingProgramSaysNothingAboutTheResource() throws Exception {
        assertThat(ask("/no/such/check -q", 30).unusable()).isTrue();
    }

    @Test
    void whatAProgramLeavesBehindIsKilled() throws Exception {
        long left = Long.parseLong(ask("/bin/sh -c 'sleep 600 & echo $!; exit 1'", 30).text().replaceFirst(".* ", ""));

        await().until(() -> !ProcessSession.lives(left));
    }
}
