package org.quorate.dlm.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;

/** The socket implementation under the event loop. */
public enum Transport {
    /** Netty's native library. */
    EPOLL,
    /** The JDK's channels, for when that library cannot be loaded: another processor, or a full or noexec /tmp. */
    NIO;

    static {
        // Each of these defaults costs start-up time and memory for something that dlmd does not use.
        var properties = System.getProperties();
        properties.putIfAbsent("io.netty.jfr.enabled", "false");
        properties.putIfAbsent("io.netty.leakDetection.level", "disabled");
        properties.putIfAbsent("io.netty.machineId", "02:00:00:00:00:00");
        properties.putIfAbsent("io.netty.allocator.type", "unpooled");
    }

    /** The fastest one that works on this machine. */
    public static Transport available() {
        return Epoll.isAvailable() ? EPOLL : NIO;
    }

    EventLoopGroup newLoop(String name) {
        return new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name),
                this == EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    Class<? extends Channel> tcpClient() {
        return this == EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    Class<? extends ServerChannel> tcpServer() {
        return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    Class<? extends ServerChannel> unixServer() {
        return this == EPOLL ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
    }

    SocketAddress unixAddress(Path path) {
        return this == EPOLL ? new DomainSocketAddress(path.toString()) : UnixDomainSocketAddress.of(path);
    }
}
