package org.quorate.dlm.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.LockMode;
import org.quorate.config.host.LinkAddresses;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.net.Reactor;
import org.quorate.dlm.net.Transport;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.testing.Loopback;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.PeerSockets;

@Timeout(30)
class PeersTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    /** The port of a receiver that is reached through a {@link BreakingLine} at the usual one. */
    private static final int BEHIND_LINE = Loopback.PORT + 1;

    private final Loopback network = Loopback.claim();
    private final Reactor reactor = new Reactor("test", Transport.available());
    private final BlockingQueue<LinkState> states = new LinkedBlockingQueue<>();

    @AfterEach
    void stopReactor() {
        reactor.close();
    }

    private Peers peers(PeerSockets sockets, InetSocketAddress local, Hello self, Consumer<LockEvent.Heard> receiver)
            throws IOException {
        return new Peers(reactor, sockets, local, self, receiver, changed -> states.add(changed.state()));
    }

    private Member member(NodeId id, int host) {
        return new Member(id, new NodeName("node" + id), 1, 1, 1, new TreeMap<>(Map.of(EpochMembers.GROUP, 1L)),
                List.of(network.text(host)), 0);
    }

    private static Epoch epoch(long number, Member... members) {
        return new Epoch(number, List.of(members), true, 1, 2, List.of(), List.of(), List.of());
    }

    private static Hello node(NodeId id) {
        return new Hello(Hello.PROTOCOL, "c", "node" + id, "dlmd");
    }

    /** Carries bytes to a port, and breaks each connection after so many of them. */
    private static final class BreakingLine implements Closeable {
        private final ServerSocket server;
        private final InetSocketAddress to;
        private final int bytes;
        private final Queue<Socket> open = new ConcurrentLinkedQueue<>();
        final AtomicInteger breaks = new AtomicInteger();

        BreakingLine(InetSocketAddress at, InetSocketAddress to, int bytes) throws IOException {
            this.server = new ServerSocket(at.getPort(), 10, at.getAddress());
            this.to = to;
            this.bytes = bytes;
            Thread.ofVirtual().start(this::accept);
        }

        private void accept() {
            try {
                while (true) {
                    relay(server.accept());
                }
            } catch (IOException closed) {
                assertThat(server.isClosed()).isTrue();
            }
        }

        private void relay(Socket in) throws IOException {
            var out = new Socket();
            open.add(in);
            open.add(out);
            try {
                out.bind(new InetSocketAddress(in.getInetAddress(), 0));
                out.connect(to);
            } catch (IOException notListening) {
                in.close();
                return;
            }
            Thread.ofVirtual().start(() -> carry(in, out, bytes));
            Thread.ofVirtual().start(() -> carry(out, in, Integer.MAX_VALUE));
        }

        private void carry(Socket from, Socket onward, int limit) {
            try (from; onward) {
                InputStream in = from.getInputStream();
                OutputStream out = onward.getOutputStream();
                var some = new byte[100];
                int carried = 0;
                for (int n = in.read(some); n >= 0 && carried < limit; n = in.read(some)) {
                    out.write(some, 0, n);
                    carried += n;
                }
                breaks.incrementAndGet();
            } catch (IOException broken) {
                breaks.incrementAndGet();
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
            for (var socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void aLineThatBreaksAgainAndAgainLosesAndDoublesNothing() throws Exception {
        var heard = new LinkedBlockingQueue<LockEvent.Heard>();
        var sockets = PeerSockets.open();
        var one = member(ONE, 1);
        var two = member(TWO, 2);
        try (var receiver = peers(sockets, behindLine(2), node(TWO), heard::add);
                var line = line(2, 3000);
                var sender = peers(sockets, network.socket(1), node(ONE), never -> { })) {
            reactor.executeAndWait(() -> receiver.enter(epoch(7, one, two)));
            reactor.executeAndWait(() -> sender.enter(epoch(7, one, two)));
            for (int i = 0; i < 1000; i++) {
                var message = new PeerMessage.Blocking(i, LockMode.EX);
                reactor.execute(() -> sender.send(TWO, 7, message));
            }
            for (int i = 0; i < 1000; i++) {
                assertThat(heard.poll(10, TimeUnit.SECONDS)).isEqualTo(
                        new LockEvent.Heard(ONE, 7, new PeerMessage.Blocking(i, LockMode.EX)));
            }
            assertThat(line.breaks.get()).isGreaterThan(5);
            reactor.executeAndWait(() -> sender.enter(epoch(8, one, two)));
            reactor.executeAndWait(() -> sender.send(TWO, 8, new PeerMessage.Ready()));
            assertThat(heard.poll(10, TimeUnit.SECONDS)).isEqualTo(
                    new LockEvent.Heard(ONE, 8, new PeerMessage.Ready()));
        }
    }

    @Test
    void twoLinesThatBreakInTurnLoseAndDoubleNothing() throws Exception {
        var heard = new LinkedBlockingQueue<LockEvent.Heard>();
        var both = epoch(7, member(ONE, 1), member(TWO, 2));
        var links = new LinkAddresses(new TreeMap<>(Map.of("node1", at(3), "node2", at(4))));
        try (var receiver = peers(PeerSockets.open(), behindLine(2), node(TWO), heard::add);
                var first = line(2, 3000);
                var second = line(4, 5000);
                var sender = peers(PeerSockets.open(), network.socket(1), node(ONE), _ -> { })) {
            for (var peers : List.of(receiver, sender)) {
                peers.useToken(Duration.ofSeconds(1));
                peers.use(links);
                reactor.executeAndWait(() -> peers.enter(both));
            }
            for (int i = 0; i < 3000; i++) {
                var message = new PeerMessage.Blocking(i, LockMode.EX);
                reactor.execute(() -> sender.send(TWO, 7, message));
            }
            for (int i = 0; i < 3000; i++) {
                assertThat(heard.poll(10, TimeUnit.SECONDS)).isEqualTo(
                        new LockEvent.Heard(ONE, 7, new PeerMessage.Blocking(i, LockMode.EX)));
            }
            assertThat(List.of(first.breaks.get(), second.breaks.get())).allMatch(breaks -> breaks > 2);
        }
    }

    private BreakingLine line(int host, int bytes) throws IOException {
        return new BreakingLine(network.socket(host), behindLine(host), bytes);
    }

    private InetSocketAddress behindLine(int host) {
        return new InetSocketAddress(network.address(host), BEHIND_LINE);
    }

    private LinkAddresses.Node at(int second) {
        return new LinkAddresses.Node(network.text(second), Optional.empty(), Optional.of(network.address(second)), "");
    }

    @Test
    void ignoresANodeUntilItIsAMember() throws Exception {
        var heard = new LinkedBlockingQueue<LockEvent.Heard>();
        var one = member(ONE, 1);
        var two = member(TWO, 2);
        try (var receiver = peers(PeerSockets.open(), network.socket(2), node(TWO), heard::add);
                var sender = peers(PeerSockets.open(), network.socket(1), node(ONE), never -> { })) {
            reactor.executeAndWait(() -> receiver.enter(epoch(1, two)));
            reactor.executeAndWait(() -> sender.enter(epoch(2, one, two)));
            reactor.executeAndWait(() -> sender.send(TWO, 2, new PeerMessage.Ready()));
            assertThat(heard.poll(200, TimeUnit.MILLISECONDS)).isNull();
            reactor.executeAndWait(() -> receiver.enter(epoch(2, one, two)));
            assertThat(heard.poll(10, TimeUnit.SECONDS)).isNotNull();
            // A member's name from an address that is not its own.
            reactor.executeAndWait(() -> receiver.enter(epoch(3, member(ONE, 99), two)));
            reactor.executeAndWait(() -> sender.send(TWO, 3, new PeerMessage.Ready()));
            assertThat(heard.poll(200, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"nobody, REFUSED", "full queue, NO_ANSWER", "mute, HANDSHAKING", "other key, HANDSHAKING CLOSED",
        "same key, HANDSHAKING CONNECTED"})
    void reportsHowFarAConnectionComes(String listener, String expected, @TempDir Path directory) throws Exception {
        var far = network.socket(2);
        var ours = keyed(directory.resolve("ours"));
        try (Closeable _ = switch (listener) {
                    case "nobody" -> () -> { };
                    case "full queue" -> dropping(far);
                    case "mute" -> new ServerSocket(far.getPort(), 10, far.getAddress());
                    case "other key" -> peers(keyed(directory.resolve("other")), far, node(TWO), _ -> { });
                    default -> peers(ours, far, node(TWO), _ -> { });
                };
                var sender = peers(ours, network.socket(1), node(ONE), _ -> { })) {
            reactor.executeAndWait(() -> sender.enter(epoch(1, member(ONE, 1), member(TWO, 2))));
            reactor.executeAndWait(() -> sender.send(TWO, 1, new PeerMessage.Ready()));
            for (var state : expected.split(" ")) {
                assertThat(states.take()).isEqualTo(LinkState.valueOf(state));
            }
        }
    }

    /** A port that drops connects as a firewall does: Linux does so once a backlog of 1 holds two connections. */
    private static Closeable dropping(InetSocketAddress address) throws IOException {
        var server = new ServerSocket(address.getPort(), 1, address.getAddress());
        new Socket(address.getAddress(), address.getPort()).close();
        new Socket(address.getAddress(), address.getPort()).close();
        return server;
    }

    @Test
    void acceptsOnlyPeersWithTheClusterKey(@TempDir Path directory) throws Exception {
        var ours = keyed(directory.resolve("ours"));
        var address = network.socket(2);
        try (var _ = peers(ours, address, node(TWO), _ -> { })) {
            assertThat(greet(ours, address)).isEqualTo(node(TWO));
            for (var stranger : List.of(keyed(directory.resolve("other")), PeerSockets.open())) {
                assertThatThrownBy(() -> greet(stranger, address)).isInstanceOf(IOException.class);
            }
        }
        assertThat(ours.engine(false).orElseThrow().getNeedClientAuth()).isTrue();
    }

    private static Hello greet(PeerSockets sockets, InetSocketAddress address) throws IOException {
        try (var connection = sockets.connect(address, Optional.empty(), Duration.ofSeconds(10))) {
            return Greeting.exchange(connection, node(ONE));
        }
    }

    private static PeerSockets keyed(Path file) throws Exception {
        Files.write(file, ClusterKey.generate());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        return PeerSockets.keyed(ClusterKey.read(file));
    }
}
