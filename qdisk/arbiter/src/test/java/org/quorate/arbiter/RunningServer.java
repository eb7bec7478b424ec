package org.quorate.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.time.Moment;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.NodeEnd;

/** A server on the loopback address, whose clock the test advances. Blocks are texts. */
final class RunningServer implements Closeable {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    final List<String> log = new CopyOnWriteArrayList<>();
    private final List<NodeEnd> nodes = new CopyOnWriteArrayList<>();
    private final Server server;
    private volatile Moment now = Moment.START;

    RunningServer(StoreFolder folder, Limits limits) throws IOException {
        server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder, limits, () -> now,
                log::add);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                server.run();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    }

    void advanceTo(Duration time) {
        now = Moment.START.plus(time);
    }

    /** A connection that has not sent a request yet. */
    NodeEnd greet(ArbiterKey key, int node) throws IOException {
        var end = NodeEnd.connect(address(), key, node, PATIENCE);
        nodes.add(end);
        return end;
    }

    NodeEnd login(ArbiterKey key, int node) throws IOException {
        var end = greet(key, node);
        write(end, "");
        return end;
    }

    /** Writes, unless the text is empty, and returns the blocks of nodes 1 and 2. */
    static List<String> write(NodeEnd end, String text) throws IOException {
        return end.ask(request(0, text)).blocks().stream().limit(2).map(block -> UTF_8.decode(block).toString())
                .toList();
    }

    static Messages.Request request(long writes, String text) {
        return new Messages.Request(writes, ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (var end : nodes) {
            end.close();
        }
    }
}
