package org.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.testing.Loopback;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.server.Acceptor;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** Both ends of a connection, over real sockets. */
class ConversationTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Hello SERVER = new Hello(Hello.PROTOCOL, "alpha", "node1", "echod");

    @TempDir
    Path folder;

    record Say(String text) {}

    record Said(String text, int length) {}

    record Heard(String text) {}

    private static final Protocol<Say, Said, Heard> ECHO = new Protocol<>(
            new Messages<Say>().with(1, Say.class),
            new Messages<Said>().with(1, Said.class),
            new Messages<Heard>().with(1, Heard.class));

    /** Answers, refuses what begins with "no", and hears what awaits no answer. */
    private static final class Echo implements Handler<Say, Said, Heard> {
        private final BlockingQueue<String> closed = new LinkedBlockingQueue<>();

        @Override
        public void received(Session<Said, Heard> session, long id, Say request) {
            if (id == 0) {
                session.tell(new Heard(request.text()));
            } else if (request.text().startsWith("no")) {
                session.refuse(id, new Refused("EPERM", "nobody says " + request.text(), "say something else"));
            } else {
                session.reply(id, new Said(request.text(), request.text().length()));
            }
        }

        @Override
        public void closed(Session<Said, Heard> session) {
            closed.add(session.client().program());
        }
    }

    @Test
    void aLocalDaemonAnswersRefusesAndTells() throws Exception {
        var socket = folder.resolve("run/echod.sock");
        var echo = new Echo();
        var heard = new LinkedBlockingQueue<String>();
        try (var server = FrameServer.open(LocalAcceptor.at(socket), ECHO, SERVER, echo)) {
            assertThat(server).isNotNull();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket))).isEqualTo("rw-------");
            try (var client = FrameClient.local(socket, ECHO, Hello.of("test"), listener(heard))) {
                assertThat(client.server()).isEqualTo(SERVER);
                assertThat(client.call(new Say("hello"), LIMIT)).isEqualTo(new Said("hello", 5));
                assertThatThrownBy(() -> client.call(new Say("nonsense"), LIMIT))
                        .isInstanceOf(RefusedException.class)
                        .hasMessage("nobody says nonsense; say something else");
                client.tell(new Say("listen"));
                assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo("listen");
            }
            assertThat(echo.closed.poll(30, TimeUnit.SECONDS)).isEqualTo("test");
            assertThat(heard.poll(30, TimeUnit.SECONDS)).startsWith("ended:");
        }
        assertThat(socket).doesNotExist();
    }

    @Test
    void aSocketThatAKilledDaemonLeftIsTakenOverAndALivingOneIsNot() throws Exception {
        var socket = folder.resolve("echod.sock");
        try (var left = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            left.bind(UnixDomainSocketAddress.of(socket));
        }
        try (var server = FrameServer.open(LocalAcceptor.at(socket), ECHO, SERVER, new Echo())) {
            assertThat(server).isNotNull();
            assertThatThrownBy(() -> LocalAcceptor.at(socket)).isInstanceOf(IOException.class)
                    .hasMessageContaining("another daemon answers");
        }
    }

    @Test
    void peersWithTheSameKeySpeakAndOthersDoNot() throws Exception {
        var ours = key("ours");
        var address = Loopback.claim().socket(1);
        try (var server = FrameServer.open(PeerSockets.keyed(ours).listen(address), ECHO, SERVER, new Echo())) {
            assertThat(server).isNotNull();
            var link = PeerSockets.keyed(ours).connect(address, Optional.empty(), LIMIT);
            try (var client = FrameClient.over(link, ECHO, Hello.of("peer"), Listener.none())) {
                String long64K = "x".repeat(65_536);
                assertThat(client.call(new Say(long64K), LIMIT).length()).isEqualTo(65_536);
            }
            assertThatThrownBy(() -> talk(PeerSockets.keyed(key("theirs")), address)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> talk(PeerSockets.open(), address)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aPeerOfAnotherClusterIsTurnedAway() throws Exception {
        var address = Loopback.claim().socket(1);
        try (var server = FrameServer.open(PeerSockets.open().listen(address), ECHO, SERVER, new Echo())) {
            assertThat(server).isNotNull();
            var link = PeerSockets.open().connect(address, Optional.empty(), LIMIT);
            assertThatThrownBy(() -> FrameClient.over(link, ECHO, new Hello(1, "beta", "n", "p"), Listener.none()))
                    .hasMessageContaining("belongs to cluster alpha, not to beta");
        }
    }

    @Test
    void closesOnlyTheConnectionThatSendsGarbage() throws Exception {
        var socket = folder.resolve("echod.sock");
        try (var server = FrameServer.open(LocalAcceptor.at(socket), ECHO, SERVER, new Echo())) {
            assertThat(server).isNotNull();
            try (var stranger = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                stranger.write(ByteBuffer.wrap(new byte[] {0x7f, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}));
                var rest = ByteBuffer.allocate(1000);
                while (stranger.read(rest) >= 0) {
                    assertThat(rest.position()).isLessThan(1000);
                }
            }
            try (var client = FrameClient.local(socket, ECHO, Hello.of("test"), Listener.none())) {
                assertThat(client.call(new Say("still there"), LIMIT).text()).isEqualTo("still there");
            }
        }
    }

    @Test
    void forgetsClientsThatLeaveBeforeTheGreeting() throws Exception {
        var ended = new Semaphore(0);
        var server = FrameServer.open(acceptorFor(thatSays(new byte[0], ended)), ECHO, SERVER, new Echo());
        assertThat(ended.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        server.close();
        assertThat(ended.availablePermits()).as("ended once more with the server, which still had it").isZero();
    }

    @Test
    void whoseDaemonHasEndedKeepsNoSocket() throws Exception {
        var ended = new Semaphore(0);
        var greeting = new Frame(Frame.Kind.EVENT, Hello.TYPE, 0, Cbor.write(SERVER)).bytes().array();
        var socket = thatSays(greeting, ended);
        FrameClient.over(Connection.over(socket, socket), ECHO, Hello.of("test"), Listener.none());
        assertThat(ended.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }

    /** The other side says this and goes. */
    private static Socket thatSays(byte[] words, Semaphore ended) {
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(words);
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }

            @Override
            public void close() {
                ended.release();
            }
        };
    }

    @Test
    void deliversMessagesSentBeforeShutdown() throws Exception {
        var socket = folder.resolve("echod.sock");
        int lines = 500;
        var heard = new LinkedBlockingQueue<String>();
        var server = new CompletableFuture<FrameServer<Say, Said, Heard>>();
        Handler<Say, Said, Heard> talkative = (session, id, request) -> {
            for (int line = 1; line <= lines; line++) {
                session.tell(new Heard(line + " " + "x".repeat(1000)));
            }
            session.reply(id, new Said("the end", lines));
            close(server.join());
        };
        server.complete(FrameServer.open(LocalAcceptor.at(socket), ECHO, SERVER, talkative));
        try (var client = FrameClient.local(socket, ECHO, Hello.of("test"), listener(heard))) {
            assertThat(client.call(new Say("tell me"), LIMIT)).isEqualTo(new Said("the end", lines));
            assertThat(heard).hasSizeGreaterThanOrEqualTo(lines);
        }
    }

    @Test
    void aClientThatDoesNotReadDoesNotHoldUpTheEnd() throws Exception {
        var socket = folder.resolve("echod.sock");
        holdsUpNoEnd(LocalAcceptor.at(socket), () ->
                Connection.over(SocketChannel.open(UnixDomainSocketAddress.of(socket))));
    }

    @Test
    void norDoesAPeer() throws Exception {
        var address = Loopback.claim().socket(1);
        var sockets = PeerSockets.keyed(key("ours"));
        holdsUpNoEnd(sockets.listen(address), () -> sockets.connect(address, Optional.empty(), LIMIT));
    }

    private static void holdsUpNoEnd(Acceptor acceptor, Callable<Connection> way) throws Exception {
        var told = new CompletableFuture<Void>();
        Handler<Say, Said, Heard> talkative = new Handler<>() {
            @Override
            public void opened(Session<Said, Heard> session) {
                for (int line = 1; line < Session.BACKLOG_FRAMES; line++) {
                    session.tell(new Heard("x".repeat(4000)));
                }
                told.complete(null);
            }

            @Override
            public void received(Session<Said, Heard> session, long id, Say request) {
                throw new AssertionError(request);
            }
        };
        var server = FrameServer.open(acceptor, ECHO, SERVER, talkative);
        try (var silent = way.call()) {
            Greeting.exchange(silent, Hello.of("test"));
            told.get(30, TimeUnit.SECONDS);
            assertTimeoutPreemptively(LIMIT, server::close);
        }
    }

    @Test
    void timesOutAPeerThatNeverGreets() throws Exception {
        var sockets = new PeerSockets(Optional.empty(), Duration.ofMillis(10));
        try (var stopped = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var link = sockets.connect((InetSocketAddress) stopped.getLocalSocketAddress(), Optional.empty(), LIMIT);
            assertTimeoutPreemptively(LIMIT, () -> assertThatThrownBy(() ->
                    FrameClient.over(link, ECHO, Hello.of("peer"), Listener.none())).isInstanceOf(IOException.class));
        }
    }

    @Test
    void norIsADaemonOfThisNodeHoweverManyHaveAskedIt() throws Exception {
        var socket = folder.resolve("stopped.sock");
        try (var stopped = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            stopped.bind(UnixDomainSocketAddress.of(socket), 1);
            for (int asked = 0; asked < 5; asked++) {
                assertTimeoutPreemptively(LIMIT, () -> assertThatThrownBy(() -> FrameClient.local(socket, ECHO,
                        Hello.of("test"), Listener.none(), Duration.ofMillis(10)))
                        .isInstanceOf(SocketTimeoutException.class).hasMessage("connected, but no answer"));
            }
        }
    }

    @Test
    void failsPendingCallsWhenTheDaemonExits() throws Exception {
        var socket = folder.resolve("echod.sock");
        Handler<Say, Said, Heard> silent = (session, id, request) -> session.close();
        try (var server = FrameServer.open(LocalAcceptor.at(socket), ECHO, SERVER, silent)) {
            assertThat(server).isNotNull();
            try (var client = FrameClient.local(socket, ECHO, Hello.of("test"), Listener.none())) {
                assertThatThrownBy(() -> client.call(new Say("anyone?"), LIMIT)).isInstanceOf(IOException.class)
                        .hasMessageContaining("echod");
            }
        }
    }

    @Test
    void pausesAfterAFailedAccept() throws Exception {
        var tried = new Semaphore(0);
        var failing = new Acceptor() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public Arrival next() throws IOException {
                tried.release();
                throw new IOException("Too many open files");
            }

            @Override
            public void close() {}
        };
        long began = System.nanoTime();
        var server = FrameServer.open(failing, ECHO, SERVER, new Echo());
        assertThat(tried.tryAcquire(4, 30, TimeUnit.SECONDS)).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(FrameServer.PAUSE.multipliedBy(2));
        server.close();
    }

    /** An acceptor that one connection comes through, and then no other. */
    private static Acceptor acceptorFor(Socket only) {
        var arrivals = new ArrayDeque<>(List.of(only));
        return new Acceptor() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public boolean isOpen() {
                return !arrivals.isEmpty();
            }

            @Override
            public Arrival next() throws IOException {
                if (!isOpen()) {
                    throw new IOException("closed");
                }
                var connection = Connection.over(only, arrivals.remove());
                return new Arrival() {
                    @Override
                    public Connection handshake() {
                        return connection;
                    }

                    @Override
                    public Session.Caller caller() {
                        return new Session.Caller("nobody", false);
                    }
                };
            }

            @Override
            public void close() {
                arrivals.clear();
            }
        };
    }

    private static void close(FrameServer<Say, Said, Heard> server) {
        try {
            server.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void talk(PeerSockets sockets, InetSocketAddress address) throws Exception {
        var link = sockets.connect(address, Optional.empty(), LIMIT);
        try (var client = FrameClient.over(link, ECHO, Hello.of("stranger"), Listener.none())) {
            client.call(new Say("hello"), LIMIT);
        }
    }

    private static Listener<Heard> listener(BlockingQueue<String> heard) {
        return new Listener<>() {
            @Override
            public void told(Heard event) {
                heard.add(event.text());
            }

            @Override
            public void ended(String why) {
                heard.add("ended: " + why);
            }
        };
    }

    private ClusterKey key(String name) throws Exception {
        var file = folder.resolve(name);
        if (!Files.exists(file)) {
            Files.write(file, ClusterKey.generate());
        }
        return ClusterKey.read(file);
    }
}
