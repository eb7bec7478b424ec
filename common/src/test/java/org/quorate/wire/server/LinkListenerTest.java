package org.quorate.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkListenerTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("127.0.0.41");
    private static final InetAddress TWO = InetAddress.ofLiteral("127.0.0.42");

    @Test
    void waitsForATakenPortAndFreesItOnAMove() throws Exception {
        var other = new ServerSocket(0, 1, ONE);
        int port = other.getLocalPort();
        LinkListener.Opener opener = address -> new ServerSocket(port, 1, address);
        try (var listener = new LinkListener(opener)) {
            try (other) {
                assertThatThrownBy(() -> LinkListener.required(ONE, opener)).isInstanceOf(BindException.class);
                listener.listenOn(Optional.of(ONE));
                assertThat(listener.isOpen()).isFalse();
            }
            await().until(listener::isOpen);

            listener.listenOn(Optional.of(TWO));

            opener.open(ONE).close();
            assertThatThrownBy(() -> opener.open(TWO)).isInstanceOf(BindException.class);
        }
        opener.open(TWO).close();
    }
}
