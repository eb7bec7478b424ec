package org.quorate.dlm.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.server.LocalAcceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that serves all sockets and timers of dlmd. In each turn it reads from every ready connection, and
 * then writes once to every connection that has output.
 */
public final class Reactor implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Reactor.class);
    private static final int CONNECT_MILLIS = 2000;

    /** Read from a connection in one turn: a client that floods dlmd delays others by some 200 requests. */
    private static final int CLIENT_READ_BYTES = 8 * 1024;
    private static final int PEER_READ_BYTES = 16 * 1024;

    private final Transport transport;
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final KeyedChannels keyed = new KeyedChannels();

    /** One arena with chunks of 128 KiB; the default of 4 MiB would be a tenth of an idle daemon. */
    private final ByteBufAllocator buffers = new PooledByteBufAllocator(true, 1, 1, 8192, 4, 64, 8, false);

    /** Creates the loop; its thread gets this name. */
    public Reactor(String name, Transport transport) {
        this.transport = transport;
        group = transport.newLoop(name);
        loop = group.next();
    }

    /** Runs a task on the loop, unless that is closed. Any thread may call this. */
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            LOG.debug("event dropped during shutdown");
        }
    }

    /** Runs a task on the loop and waits for it. Not for the loop's own thread. */
    public void executeAndWait(Runnable task) {
        loop.submit(task).syncUninterruptibly();
    }

    /** Runs a task on the loop after a delay. */
    public void schedule(Duration delay, Runnable task) {
        loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Listens on a Unix socket of mode 0600. Closing the result removes the socket.
     *
     * @throws IOException if it cannot be created, or another daemon listens there
     */
    public Closeable listen(Path path, Supplier<FrameChannel> connections) throws IOException {
        LocalAcceptor.prepare(path);
        var server = bind(new ServerBootstrap().channel(transport.unixServer())
                .childHandler(pipeline(CLIENT_READ_BYTES, Optional::empty, connections)), transport.unixAddress(path));
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        return () -> {
            try (server) {
                Files.deleteIfExists(path);
            }
        };
    }

    /**
     * Listens for other nodes.
     *
     * @throws IOException if the port is in use
     */
    public Closeable listen(InetSocketAddress address, PeerSockets sockets, Supplier<FrameChannel> connections)
            throws IOException {
        sockets.tls().ifPresent(tls -> tls.onRevocation(() -> execute(() -> keyed.closeRevoked(tls))));
        return bind(new ServerBootstrap().channel(transport.tcpServer())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(pipeline(PEER_READ_BYTES, () -> sockets.engine(false), connections)), address);
    }

    private Closeable bind(ServerBootstrap server, SocketAddress address) throws IOException {
        var bound = server.group(group).bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("cannot listen on " + address + ": " + bound.cause().getMessage(), bound.cause());
        }
        // Behind Netty's acceptor, which pauses for a second after a failure.
        execute(() -> bound.channel().pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                LOG.warn("{}: cannot accept a connection: {}; retrying", address, cause.getMessage());
            }
        }));
        return () -> bound.channel().close().awaitUninterruptibly();
    }

    /** Connects to another node; a failure closes the connection. */
    public void connect(InetAddress from, InetSocketAddress to, PeerSockets sockets, FrameChannel connection) {
        new Bootstrap().group(group).channel(transport.tcpClient()).disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(pipeline(PEER_READ_BYTES, () -> sockets.engine(true), () -> connection))
                .connect(to, new InetSocketAddress(from, 0))
                .addListener(result -> {
                    if (!result.isSuccess()) {
                        LOG.debug("cannot connect to {}: {}", to, result.cause().getMessage());
                        execute(() -> {
                            connection.unreachable(result.cause() instanceof ConnectTimeoutException
                                    || result.cause() instanceof NoRouteToHostException);
                            connection.close();
                        });
                    }
                });
    }

    private ChannelInitializer<Channel> pipeline(int readBytes, Supplier<Optional<SSLEngine>> tls,
            Supplier<FrameChannel> connections) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setAllocator(buffers).setRecvByteBufAllocator(
                        new AdaptiveRecvByteBufAllocator(2048, 2048, readBytes).maxMessagesPerRead(1));
                tls.get().ifPresent(engine -> {
                    var handler = new SslHandler(engine);
                    // The connection's own limit for its greeting covers the handshake.
                    handler.setHandshakeTimeoutMillis(0);
                    channel.pipeline().addLast(handler);
                    keyed.add(channel);
                });
                channel.pipeline().addLast(connections.get());
            }
        };
    }

    /** Closes all connections and ends the thread. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
