package org.quorate.wire.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS during a change. Keys are written {@code a} alone, {@code a+b} when b is accepted, {@code a>b} when switched. */
class ChangingTlsTest {
    private final Keyring serverKeys = new Keyring(keys("a"));
    private ServerSocket server;

    @BeforeEach
    void startAnEchoServer() throws IOException {
        var tls = KeyedTls.following(serverKeys);
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    var plain = server.accept();
                    Thread.ofVirtual().start(() -> serve(tls, plain));
                }
            } catch (IOException closed) {
                assertThat(server.isClosed()).isTrue();
            }
        });
    }

    private static void serve(KeyedTls tls, Socket plain) {
        try (plain) {
            var secure = tls.secure(plain, false);
            secure.getInputStream().transferTo(secure.getOutputStream());
        } catch (IOException ended) {
            assertThat(plain.isClosed()).isTrue();
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest(name = "{0} and {1}: {2}")
    @CsvSource({"a, a+b, true", "a, a>b, true", "a+b, a>b, true", "a+b, b, true", "a>b, b, true", "a>b, a+c, true",
        "a+b, b+c, true", "a, b, false", "a+b, c, false"})
    void connectsExactlyIfAKeyIsCommon(String one, String other, boolean connects) {
        serverKeys.replace(keys(one));
        assertThat(connects(client(other))).isEqualTo(connects);
        serverKeys.replace(keys(other));
        assertThat(connects(client(one))).isEqualTo(connects);
    }

    @Test
    void droppingAKeyEndsItsConnectionsAndSessionsOnly() throws Exception {
        serverKeys.replace(keys("a>b"));
        var stale = client("a");
        try (var old = connect(stale); var kept = connect(client("a+b"))) {
            echo(old);
            echo(kept);

            serverKeys.replace(keys("b"));

            assertThatThrownBy(() -> echo(old)).isInstanceOf(IOException.class);
            echo(kept);
            assertThat(connects(stale)).as("with a ticket from before").isFalse();
        }
    }

    private boolean connects(KeyedTls client) {
        try (var socket = connect(client)) {
            echo(socket);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private Socket connect(KeyedTls client) throws IOException {
        var plain = new Socket(server.getInetAddress(), server.getLocalPort());
        plain.setSoTimeout(30_000);
        return client.secure(plain, true);
    }

    private static void echo(Socket socket) throws IOException {
        socket.getOutputStream().write(7);
        if (socket.getInputStream().read() != 7) {
            throw new IOException("closed");
        }
    }

    private static KeyedTls client(String keys) {
        return KeyedTls.following(new Keyring(keys(keys)));
    }

    private static HeldKeys keys(String text) {
        return new HeldKeys(key(text.substring(0, 1)), key(text.substring(text.length() - 1)), !text.contains("+"));
    }

    private static ClusterKey key(String letter) {
        return ClusterKey.of(letter.repeat(16).getBytes(StandardCharsets.US_ASCII));
    }
}
