package org.quorate.wire.arbiter;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** A node's end of a connection to an arbiter. For one thread, and useless after any failure. */
public final class NodeEnd implements Closeable {
    private final Socket socket;
    private final Frames.Sealed frames;

    private NodeEnd(Socket socket, Frames.Sealed frames) {
        this.socket = socket;
        this.frames = frames;
    }

    /**
     * Connects and greets. The first request must only read; its reply proves that the arbiter has the key.
     *
     * @param limit for the connection, and for each later wait
     * @throws Refusal if the arbiter refuses, or the other end is none
     */
    public static NodeEnd connect(InetSocketAddress address, ArbiterKey key, int node, Duration limit)
            throws IOException {
        var socket = new Socket();
        try {
            socket.connect(address, (int) limit.toMillis());
            socket.setSoTimeout((int) limit.toMillis());
            var frames = new Frames(socket);
            var hello = new Messages.Hello(node, key.cluster()).encode(Frames.nonce());
            frames.send(hello);
            var challenge = frames.receive(Messages.NONCE_BYTES, true);
            if (challenge.length != Messages.NONCE_BYTES) {
                throw Messages.malformed("its challenge is too short");
            }
            return new NodeEnd(socket, frames.seal(key, hello, challenge, false));
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /**
     * Sends a request and waits for its reply.
     *
     * @throws Refusal if the arbiter refuses, or the reply is not genuine
     */
    public Messages.Reply ask(Messages.Request request) throws IOException {
        frames.sendSealed(request.encode());
        return Messages.Reply.decode(frames.receiveSealed(Messages.Reply.MAX_BYTES));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
