package org.quorate.ccsd.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.testing.Loopback;

@Timeout(20)
class EitherLinkTest {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final Loopback network = Loopback.claim();
    private final ServerSocket first = new ServerSocket(Loopback.PORT, 50, network.address(1));
    private final ServerSocket second = new ServerSocket(Loopback.PORT, 50, network.address(2));
    private final EitherLink links = new EitherLink((InetSocketAddress) first.getLocalSocketAddress(),
            (InetSocketAddress) second.getLocalSocketAddress());
    private final List<String> tried = new ArrayList<>();

    EitherLinkTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        first.close();
        second.close();
    }

    private String note(Socket socket) {
        tried.add(socket.getInetAddress().getHostAddress());
        return tried.getLast();
    }

    @Test
    void takesTheLinkThatConnectsAndFailsIfNoneDoes() throws IOException {
        first.close();
        assertThat(links.<String, IOException>run(LIMIT, this::note)).isEqualTo(network.text(2));

        second.close();
        assertThatThrownBy(() -> links.run(LIMIT, this::note)).isInstanceOf(ConnectException.class);
    }

    @Test
    void repeatsARequestWhoseLinkIsLostBeforeTheAnswer() throws IOException {
        links.<Integer, IOException>run(LIMIT, socket -> {
            var server = note(socket).endsWith("1") ? first : second;
            if (tried.size() > 1) {
                return 0;
            }
            try (var _ = server.accept()) {
                server.close();
                return socket.getInputStream().read();
            }
        });

        assertThat(tried).containsExactlyInAnyOrder(network.text(1), network.text(2));
    }

    @Test
    void doesNotRepeatARequestToASlowNode() {
        assertThatThrownBy(() -> links.run(LIMIT, socket -> {
            note(socket);
            socket.setSoTimeout(1500);
            return socket.getInputStream().read();
        })).isInstanceOf(SocketTimeoutException.class);

        assertThat(tried).hasSize(1);
    }
}
