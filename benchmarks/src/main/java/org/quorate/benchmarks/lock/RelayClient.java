package org.quorate.benchmarks.lock;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A client of {@code relay.c} or {@link NettyRelay}, which pass a lock's messages but lock nothing. */
final class RelayClient implements LockService.Client {
    private static final byte REQUEST = 0;
    private static final byte UNLOCK = 1;

    private final SocketChannel channel;
    private final ByteBuffer message = ByteBuffer.allocateDirect(4);

    RelayClient(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    /** Skips the action, which relies on exclusion. */
    @Override
    public void withLock(String name, Runnable action) throws IOException {
        byte master = (byte) (Math.floorMod(name.hashCode(), 3) + 1);
        send(REQUEST, master);
        if (channel.read(message.clear()) != message.capacity()) {
            throw new IOException("the relay has exited");
        }
        send(UNLOCK, master);
    }

    private void send(byte kind, byte master) throws IOException {
        channel.write(message.clear().put(kind).put(master).putShort((short) 0).flip());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
