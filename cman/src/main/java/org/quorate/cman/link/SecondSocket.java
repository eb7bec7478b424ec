package org.quorate.cman.link;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The UDP socket of the second link. Sending never blocks, so a dead second link cannot delay the first. */
final class SecondSocket implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SecondSocket.class);
    private static final int SOCKET_BYTES = 1024 * 1024;
    private static final int LONGEST_DATAGRAM = 64 * 1024;

    private final DatagramChannel channel;
    private final Selector selector;

    private SecondSocket(DatagramChannel channel, Selector selector) {
        this.channel = channel;
        this.selector = selector;
    }

    static SecondSocket open(InetSocketAddress own, SecondLink.Receiver receiver) throws IOException {
        var channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BYTES)
                    .setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BYTES).bind(own).configureBlocking(false);
            var socket = new SecondSocket(channel, Selector.open());
            channel.register(socket.selector, SelectionKey.OP_READ);
            Thread.ofPlatform().daemon().name("second link receiver").start(() -> socket.receive(receiver));
            return socket;
        } catch (IOException taken) {
            channel.close();
            throw new IOException("cannot use UDP port " + own.getPort() + " of " + own.getAddress().getHostAddress()
                    + ": " + taken.getMessage(), taken);
        }
    }

    /** A datagram that the kernel refuses, or has no room for, is lost. */
    void send(InetSocketAddress to, byte[] data, int offset, int length) {
        try {
            channel.send(ByteBuffer.wrap(data, offset, length), to);
        } catch (IOException | UnsupportedAddressTypeException refused) {
            LOG.trace("cannot send to {}: {}", to, refused.getMessage());
        }
    }

    private void receive(SecondLink.Receiver receiver) {
        var buffer = ByteBuffer.allocate(LONGEST_DATAGRAM);
        while (true) {
            try {
                var from = (InetSocketAddress) channel.receive(buffer.clear());
                if (from == null) {
                    selector.select(_ -> { });
                } else {
                    receiver.receive(from, buffer.array(), buffer.position());
                }
            } catch (ClosedChannelException | ClosedSelectorException closed) {
                return;
            } catch (IOException | RuntimeException failed) {
                LOG.debug("cannot receive on the second link: {}", failed.getMessage());
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            channel.close();
        }
    }
}
