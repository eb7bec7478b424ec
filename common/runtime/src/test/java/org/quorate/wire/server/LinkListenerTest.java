package org.quorate.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Loopback;

class LinkListenerTest {
    private static final Loopback NETWORK = Loopback.claim();
    private static final InetAddress ONE = NETWORK.address(1);
    private static final InetAddress TWO = NETWORK.address(2);

    @Test
    void waitsForATakenPortAndFreesItOnAMove() throws Exception {
        LinkListener.Opener opener = address -> new ServerSocket(Loopback.PORT, 1, address);
        var other = opener.open(ONE);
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
