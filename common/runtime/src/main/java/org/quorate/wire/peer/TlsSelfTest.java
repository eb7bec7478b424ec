package org.quorate.wire.peer;

import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** A handshake of this node with itself. If that fails, Java's policy is at fault, and not a key or the network. */
public final class TlsSelfTest {
    private static final int BUFFER_BYTES = 1 << 15;
    /** Each step passes one record, and a handshake has about ten. */
    private static final int MOST_STEPS = 50;

    private TlsSelfTest() {}

    /** Why this Java cannot connect to any node, with the remedy; empty if it can. */
    public static Optional<String> problem(KeyedTls tls) {
        try {
            handshake(tls.engine(true), tls.engine(false));
            return Optional.empty();
        } catch (SSLException forbidden) {
            return Optional.of("the security policy of " + System.getProperty("java.home") + " forbids the cluster's"
                    + " TLS (" + forbidden.getMessage() + "); allow TLS 1.3 with ECDSA on P-256 in its"
                    + " jdk.tls.disabledAlgorithms, or on RHEL run 'update-crypto-policies --set FIPS'");
        }
    }

    static void handshake(SSLEngine client, SSLEngine server) throws SSLException {
        var toServer = ByteBuffer.allocate(BUFFER_BYTES);
        var toClient = ByteBuffer.allocate(BUFFER_BYTES);
        var plain = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int step = 0; step < MOST_STEPS; step++) {
            advance(client, toClient, toServer, plain);
            advance(server, toServer, toClient, plain);
            if (server.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            }
        }
        throw new SSLException("the handshake does not end");
    }

    private static void advance(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain) throws SSLException {
        engine.unwrap(in.flip(), plain);
        in.compact();
        for (var task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), out);
    }
}
