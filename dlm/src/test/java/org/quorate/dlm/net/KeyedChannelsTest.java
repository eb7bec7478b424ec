package org.quorate.dlm.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Loopback;
import org.quorate.wire.Connection;
import org.quorate.wire.Frame;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.Keyring;
import org.quorate.wire.peer.PeerSockets;

class KeyedChannelsTest {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @Test
    void aDroppedKeyEndsItsConnectionsAndAdmitsNoMore() throws Exception {
        var old = ClusterKey.of(ClusterKey.generate());
        var next = ClusterKey.of(ClusterKey.generate());
        var keys = new Keyring(new HeldKeys(old, next, true));
        var stale = PeerSockets.keyed(old);
        var address = Loopback.claim().socket(1);
        try (var reactor = new Reactor("test", Transport.available());
                var _ = reactor.listen(address, PeerSockets.keyed(keys), () -> new Recorder(reactor));
                var _ = greet(stale, address, "stale");
                var kept = greet(PeerSockets.keyed(next), address, "kept")) {
            keys.replace(HeldKeys.of(next));

            assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo("stale ended");
            kept.send(new Frame(Frame.Kind.EVENT, 1, 0, new byte[1]));
            assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo("kept sent");
            assertThatThrownBy(() -> greet(stale, address, "stale")).isInstanceOf(IOException.class);
        }
    }

    private Connection greet(PeerSockets sockets, InetSocketAddress address, String name) throws Exception {
        var connection = sockets.connect(address, Optional.empty(), Duration.ofSeconds(10));
        Greeting.exchange(connection, Hello.of(name));
        assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo(name + " opened");
        return connection;
    }

    private final class Recorder extends FrameChannel {
        private String name;

        Recorder(Reactor reactor) {
            super(reactor, Hello.of("dlmd"));
        }

        @Override
        protected void opened(Hello other) {
            name = other.program();
            events.add(name + " opened");
        }

        @Override
        protected void received(Frame frame) {
            events.add(name + " sent");
        }

        @Override
        protected void ended() {
            events.add(name + " ended");
        }
    }
}
