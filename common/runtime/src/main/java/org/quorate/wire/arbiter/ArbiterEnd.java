package org.quorate.wire.arbiter;

import java.io.IOException;
import java.net.Socket;

/** An arbiter's end of a connection. For one thread. Bad input is a {@link Refusal}, which the caller sends back. */
public final class ArbiterEnd {
    private final Frames frames;
    private byte[] hello;
    private Frames.Sealed sealed;

    /** Takes a new connection, which the caller closes. */
    public ArbiterEnd(Socket socket) throws IOException {
        frames = new Frames(socket);
    }

    /** The first step: learns who the other end claims to be. */
    public Messages.Hello awaitHello() throws IOException {
        hello = frames.receive(Messages.Hello.MAX_BYTES, false);
        return Messages.Hello.decode(hello);
    }

    /** The second step: from now on, all frames must be sealed with this key. */
    public void challenge(ArbiterKey key) throws IOException {
        var nonce = Frames.nonce();
        sealed = frames.seal(key, hello, nonce, true);
        frames.send(nonce);
    }

    /** The next request, which is genuine. */
    public Messages.Request awaitRequest() throws IOException {
        return Messages.Request.decode(sealed.receiveSealed(Messages.Request.MAX_BYTES));
    }

    /** Answers the last request. */
    public void reply(Messages.Reply reply) throws IOException {
        sealed.sendSealed(reply.encode());
    }

    /** Tells the node why the connection ends. */
    public void refuse(Refusal refusal) throws IOException {
        frames.send(refusal.reason());
    }
}
