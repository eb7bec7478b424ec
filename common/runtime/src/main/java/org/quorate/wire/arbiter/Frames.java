package org.quorate.wire.arbiter;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The frames of one connection: each is a length and that many bytes, or a refusal. For one thread. */
final class Frames {
    private static final String HMAC = "HmacSHA256";
    private static final int SEAL_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final InputStream in;
    private final OutputStream out;

    Frames(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        out = socket.getOutputStream();
    }

    static byte[] nonce() {
        var nonce = new byte[Messages.NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return nonce;
    }

    void send(byte[] body) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES + body.length).putInt(body.length).put(body).array());
    }

    /** A negative length stands for the reason. */
    void send(Refusal.Reason reason) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(-1 - reason.ordinal()).array());
    }

    /** Checks the length before it allocates anything. */
    byte[] receive(int maxBytes, boolean fromArbiter) throws IOException {
        int length = ByteBuffer.wrap(read(Integer.BYTES)).getInt();
        var reasons = Refusal.Reason.values();
        if (fromArbiter && length < 0 && length >= -reasons.length) {
            throw new Refusal(reasons[-1 - length], "refused: " + reasons[-1 - length]);
        }
        if (length < 0 || length > maxBytes) {
            throw Messages.malformed("it sent a frame of " + Integer.toUnsignedString(length) + " bytes, where at most "
                    + maxBytes + " are allowed");
        }
        return read(length);
    }

    private byte[] read(int length) throws IOException {
        var bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the connection was closed");
        }
        return bytes;
    }

    /** The frames that follow a greeting. */
    Sealed seal(ArbiterKey key, byte[] hello, byte[] challenge, boolean atArbiter) {
        return new Sealed(hmac(key.secret(), challenge, hello, hello.length), atArbiter);
    }

    /** The code of a prefix followed by the first bytes of a body. */
    private static byte[] hmac(byte[] key, byte[] prefix, byte[] body, int length) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            mac.update(prefix);
            mac.update(body, 0, length);
            return mac.doFinal();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no " + HMAC, missing);
        }
    }

    /**
     * Frames with a seal over their bytes and their position. Its key depends on both nonces, so a frame is valid in
     * one connection only, and there only once. Requests and replies alternate, so none can be reflected either.
     */
    final class Sealed {
        private final byte[] key;
        private final boolean atArbiter;
        private long position;

        private Sealed(byte[] key, boolean atArbiter) {
            this.key = key;
            this.atArbiter = atArbiter;
        }

        void sendSealed(byte[] body) throws IOException {
            send(ByteBuffer.allocate(body.length + SEAL_BYTES).put(body).put(nextSeal(body, body.length)).array());
        }

        ByteBuffer receiveSealed(int maxBytes) throws IOException {
            var frame = receive(maxBytes + SEAL_BYTES, !atArbiter);
            int length = Math.max(0, frame.length - SEAL_BYTES);
            if (!MessageDigest.isEqual(nextSeal(frame, length), Arrays.copyOfRange(frame, length, frame.length))) {
                throw new Refusal(Refusal.Reason.WRONG_SEAL, "it has another key, or the frame is changed or replayed");
            }
            return ByteBuffer.wrap(frame, 0, length);
        }

        private byte[] nextSeal(byte[] body, int length) {
            return hmac(key, ByteBuffer.allocate(Long.BYTES).putLong(position++).array(), body, length);
        }
    }
}
