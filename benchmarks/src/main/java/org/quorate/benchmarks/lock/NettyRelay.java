package org.quorate.benchmarks.lock;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ResourceLeakDetector;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLEngine;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.PeerSockets;

/**
 * {@code relay.c} on Netty's epoll transport and with TLS: the cost of dlmd's libraries without any of its code.
 *
 * <p>{@code NettyRelay NODE SOCKET CLUSTER-KEY}, on 10.77.0.NODE
 */
public final class NettyRelay {
    private static final int PORT = 21066;
    private static final int UNLOCK = 1;
    private static final int GRANT = 2;
    private static final int MESSAGE_BYTES = 4;

    private final EventLoop loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()).next();
    /** Other nodes by their number, then the clients; null where a client has gone. */
    private final Link[] links = new Link[64];
    private final int self;

    private NettyRelay(int self) {
        this.self = self;
    }

    /** Runs until it is killed. */
    public static void main(String[] words) throws Exception {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        new NettyRelay(Integer.parseInt(words[0]))
                .start(words[1], PeerSockets.keyed(ClusterKey.read(Path.of(words[2]))));
    }

    private void start(String socket, PeerSockets tls) throws InterruptedException {
        new ServerBootstrap().group(loop).channel(EpollServerSocketChannel.class)
                .childHandler(pipeline(() -> tls.engine(false))).bind("10.77.0." + self, PORT).sync();
        var dialer = new Bootstrap().group(loop).channel(EpollSocketChannel.class)
                .handler(pipeline(() -> tls.engine(true)));
        for (int node = 1; node < self; node++) {
            while (!dialer.connect("10.77.0." + node, PORT).await().isSuccess()) {
                Thread.sleep(100);
            }
        }
        new ServerBootstrap().group(loop).channel(EpollServerDomainSocketChannel.class)
                .childHandler(pipeline(Optional::empty)).bind(new DomainSocketAddress(socket)).sync();
    }

    private ChannelInitializer<Channel> pipeline(Supplier<Optional<SSLEngine>> tls) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setAllocator(PooledByteBufAllocator.DEFAULT);
                tls.get().ifPresent(engine -> channel.pipeline().addLast(new SslHandler(engine)));
                channel.pipeline().addLast(new Link());
            }
        };
    }

    private void route(int kind, int master, int origin, int client) {
        if (kind == GRANT) {
            links[origin == self ? client : origin].send(kind, master, origin, client);
        } else if (master != self) {
            links[master].send(kind, master, origin, client);
        } else if (kind != UNLOCK) {
            route(GRANT, master, origin, client);
        }
    }

    private final class Link extends ByteToMessageDecoder {
        private static final int FIRST_CLIENT = 4;

        private ChannelHandlerContext context;
        private ByteBuf output;
        private int number;

        @Override
        public void channelActive(ChannelHandlerContext active) {
            context = active;
            number = active.channel().remoteAddress() instanceof InetSocketAddress peer
                    ? peer.getAddress().getAddress()[3]
                    : IntStream.range(FIRST_CLIENT, links.length).filter(i -> links[i] == null).min().orElseThrow();
            links[number] = this;
        }

        @Override
        public void channelInactive(ChannelHandlerContext inactive) {
            links[number] = null;
        }

        @Override
        protected void decode(ChannelHandlerContext ignored, ByteBuf in, List<Object> none) {
            while (in.readableBytes() >= MESSAGE_BYTES) {
                if (number < FIRST_CLIENT) {
                    route(in.readByte(), in.readByte(), in.readByte(), in.readByte());
                } else {
                    route(in.readByte(), in.readByte(), self, number);
                    in.skipBytes(2);
                }
            }
        }

        /** Writes once, at the end of the turn. */
        void send(int kind, int master, int origin, int client) {
            if (output == null) {
                output = context.alloc().ioBuffer();
                loop.execute(() -> {
                    context.writeAndFlush(output, context.voidPromise());
                    output = null;
                });
            }
            output.writeByte(kind).writeByte(master).writeByte(origin).writeByte(client);
        }
    }
}
