package org.quorate.conga.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server on 127.0.0.1, with clients from other addresses of loopback. */
@Timeout(60)
class WebServerTest {
    private final List<Socket> sockets = new ArrayList<>();
    private final Semaphore waiting = new Semaphore(0);
    private final CountDownLatch end = new CountDownLatch(1);
    private WebServer server;

    @BeforeEach
    void start() throws IOException {
        var proxies = new TrustedProxies(List.of(Network.parse("127.0.1.0/24")));
        server = new WebServer(new InetSocketAddress("127.0.0.1", 0), proxies, call -> {
            if (call.path().equals("/wait")) {
                waiting.release();
                end.await();
            }
            return call.address();
        }).start();
    }

    @AfterEach
    void stop() throws IOException {
        end.countDown();
        for (var socket : sockets) {
            socket.close();
        }
        server.close();
    }

    private Socket connect(String from) throws IOException {
        sockets.add(new Socket("127.0.0.1", server.port(), InetAddress.ofLiteral(from), 0));
        sockets.getLast().setSoTimeout(20_000);
        return sockets.getLast();
    }

    private Socket send(String from, String path, String forwardedFor) throws IOException {
        var socket = connect(from);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.0\r\nX-Forwarded-For: " + forwardedFor + "\r\n\r\n").getBytes(UTF_8));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void silentConnectionsKeepNobodyOut(int addresses) throws IOException {
        var early = connect("127.0.0.2");
        for (int i = 0; i < 460; i++) {
            connect("127.0.2." + (1 + i % addresses));
        }
        assertThat(answer(send("127.0.0.3", "/", ""))).startsWith("HTTP/1.1 200");
        assertThat(answer(send("127.0.2.1", "/", ""))).startsWith("HTTP/1.1 200");
        early.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
        assertThat(answer(early)).startsWith("HTTP/1.1 200");
    }

    @Test
    void busyConnectionsStayAndBlockOnlyTheirOwnAddress() throws Exception {
        for (int i = 0; i < 100; i++) {
            send("127.0.0.2", "/wait", "");
        }
        waiting.acquire(100);
        assertThat(answer(connect("127.0.0.2"))).isEmpty();
        assertThat(answer(send("127.0.0.3", "/", ""))).startsWith("HTTP/1.1 200");
        end.countDown();
        assertThat(answer(sockets.getFirst())).startsWith("HTTP/1.1 200");
    }

    @Test
    void oneClientOfAProxyGetsOnlyHalfOfTheRequests() throws Exception {
        for (int i = 0; i < 250; i++) {
            send("127.0.1.1", "/wait", "192.0.2.1");
            waiting.acquire();
        }
        assertThat(answer(send("127.0.1.1", "/", "192.0.2.1"))).startsWith("HTTP/1.1 503");
        assertThat(answer(send("127.0.1.1", "/", "192.0.2.2"))).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # peer    | X-Forwarded-For      | client
        127.0.0.2 | 192.0.2.1            | 127.0.0.2
        127.0.1.1 | 192.0.2.9, 192.0.2.1 | 192.0.2.1
        127.0.1.1 | 192.0.2.1, 127.0.1.2 | 192.0.2.1
        127.0.1.1 | 192.0.2.1:4711       | 192.0.2.1
        127.0.1.1 | [2001:db8::1]:4711   | 2001:db8:0:0:0:0:0:1
        127.0.1.1 | 192.0.2.9, unknown   | 127.0.1.1
        127.0.1.1 | ''                   | 127.0.1.1
        """)
    void believesOnlyTrustedProxies(String peer, String forwardedFor, String client) throws IOException {
        assertThat(answer(send(peer, "/", forwardedFor))).endsWith('"' + client + '"');
    }
}
