package org.quorate.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;
import org.quorate.wire.Connection;
import org.quorate.wire.Frame;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;

@Timeout(120)
class ReadOnlyServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Protocol<Text, Text, Void> PROTOCOL = new Protocol<>(new Messages<Text>().with(1, Text.class),
            new Messages<Text>().with(1, Text.class), new Messages<>());

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<Runnable> unanswered = new CopyOnWriteArrayList<>();
    private final List<Closeable> open = new ArrayList<>();
    private Paths paths;

    record Text(String text) {}

    private static final class NoChanges implements ReadOnlyServer.Access<Text, Text> {
        @Override
        public boolean allows(Text request) {
            return !request.text().equals("change");
        }

        @Override
        public Text redact(Text reply) {
            return new Text(reply.text().replace("secret", "hidden"));
        }
    }

    @BeforeEach
    void serve(@TempDir Path root) throws IOException {
        paths = new Paths(root);
        open.add(ReadOnlyServer.openBoth(paths, PROTOCOL, Hello.of("d"), (session, id, request) -> {
            received.add(request.text());
            switch (request.text()) {
                case "slow" -> unanswered.add(() -> session.reply(id, request));
                case "large" -> session.reply(id, new Text("x".repeat(1 << 20)));
                default -> session.reply(id, new Text("secret " + session.caller().root()));
            }
        }, new NoChanges()));
    }

    @AfterEach
    void close() throws IOException {
        for (var one : open) {
            one.close();
        }
        unanswered.forEach(Runnable::run);
        assertThat(paths.runFolder()).isEmptyDirectory();
    }

    private static String ask(Path socket, String text) throws IOException, RefusedException {
        try (var client = FrameClient.local(socket, PROTOCOL, Hello.of("test"), FrameClient.Listener.none())) {
            return client.call(new Text(text), LIMIT).text();
        }
    }

    private SocketChannel connect(String... requests) throws IOException {
        var channel = SocketChannel.open(UnixDomainSocketAddress.of(paths.readOnlySocket("d")));
        open.add(channel);
        var connection = Connection.over(channel);
        Greeting.exchange(connection, Hello.of("test"));
        for (String request : requests) {
            connection.send(PROTOCOL.requests().frame(Frame.Kind.REQUEST, 1, new Text(request)));
        }
        return channel;
    }

    @Test
    void redactsRepliesAndKeepsOtherRequestsFromTheDaemon() throws Exception {
        assertThat(ask(paths.readOnlySocket("d"), "status")).isEqualTo("hidden false");
        assertThatThrownBy(() -> ask(paths.readOnlySocket("d"), "change")).hasMessageContaining("Permission denied");
        assertThatThrownBy(() -> ask(paths.readOnlySocket("d"), "x".repeat(ReadOnlyServer.REQUEST_BYTES)))
                .isInstanceOf(IOException.class);
        assertThat(received).containsExactly("status");
        assertThat(Files.getPosixFilePermissions(paths.socket("d"))).hasSize(2);
        assertThat(Files.getPosixFilePermissions(paths.readOnlySocket("d"))).hasSize(6);
    }

    @Test
    void idleConnectionsKeepNobodyOut() throws Exception {
        var oldest = connect();
        for (int count = 0; count < ReadOnlyServer.CONNECTIONS; count++) {
            connect();
        }
        assertThat(Connection.over(oldest).receive()).isEmpty();
        assertThat(ask(paths.readOnlySocket("d"), "status")).isEqualTo("hidden false");
    }

    @Test
    void requestsDoNotPileUpInASlowDaemonOrDelayRoot() throws Exception {
        for (int count = 0; count < 3 * ReadOnlyServer.CONNECTIONS; count++) {
            connect("slow", "slow").close();
        }
        await().atMost(LIMIT).until(() -> unanswered.size() >= ReadOnlyServer.IN_PROGRESS);
        assertThat(ask(paths.socket("d"), "change")).isEqualTo("secret true");
        assertThat(unanswered).hasSize(ReadOnlyServer.IN_PROGRESS);
    }

    @Test
    void dropsTheOldestLargeReplyThatIsNotRead() throws Exception {
        var channels = new ArrayList<SocketChannel>();
        for (int count = 0; count <= ReadOnlyServer.LARGE_REPLIES; count++) {
            channels.add(connect("large"));
            channels.getLast().read(ByteBuffer.allocate(1));
        }
        assertThat(Channels.newInputStream(channels.getFirst()).readAllBytes().length).isLessThan(1 << 20);
        assertThat(ask(paths.readOnlySocket("d"), "large")).hasSize(1 << 20);
    }

    @Test
    void theUserWithMostConnectionsLosesTheOldest() {
        var slots = new ClientSlots(3);
        var threads = new ArrayList<Thread>();
        for (String user : List.of("nagios", "ann", "ann", "ann", "bob")) {
            threads.add(Thread.ofVirtual().unstarted(() -> { }));
            slots.take(threads.getLast(), user);
        }
        assertThat(threads).map(Thread::isInterrupted).containsExactly(false, true, true, false, false);
    }

    @Test
    void workBeyondTheBurstWaitsAndARestSavesNoMore() {
        var pace = new Pace(Duration.ofNanos(20));
        long start = System.nanoTime();
        assertThat(Stream.of(0, 0, 0, 0, 1000, 1000, 1000).map(at -> pace.charge(Duration.ofNanos(10), start + at)))
                .containsExactly(0L, 0L, 10L, 20L, 0L, 0L, 10L);
    }
}
