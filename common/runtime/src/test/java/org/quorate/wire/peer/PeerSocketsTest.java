package org.quorate.wire.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Loopback;

/** An outgoing connection has the port on which a daemon wants to listen. */
class PeerSocketsTest {
    private final Loopback network = Loopback.claim();
    private final InetSocketAddress own = network.socket(1);
    private final ServerSocket peer = new ServerSocket(Loopback.PORT, 50, network.address(2));

    PeerSocketsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        peer.close();
    }

    @Test
    void ownConnectionIsNoObstacleOpenOrClosed() throws IOException {
        try (var _ = PeerSockets.dial(network.socket(2), Optional.of(own), Duration.ofSeconds(10))) {
            listens();
        }
        listens();
    }

    @Test
    void connectionOfAnotherProgramIsToldFromAServer() throws IOException {
        try (var _ = new Socket(network.address(2), Loopback.PORT, own.getAddress(), own.getPort())) {
            assertThatThrownBy(() -> PeerSockets.open().listen(own)).hasMessageStartingWith("cannot listen on");

            assertThat(PeerSockets.hasNoServer(own)).isTrue();
            assertThat(PeerSockets.hasNoServer(network.socket(2))).isFalse();
        }
    }

    private void listens() throws IOException {
        try (var acceptor = PeerSockets.open().listen(own)) {
            assertThat(acceptor.isOpen()).isTrue();
        }
    }
}
