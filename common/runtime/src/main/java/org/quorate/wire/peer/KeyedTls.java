package org.quorate.wire.peer;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS 1.3 in which both sides prove that they have the cluster key: a key pair is derived from it, each side
 * shows a certificate over that public key, and accepts no other. Whoever lacks the cluster key cannot sign the
 * handshake. During a change, the two sides use the newest key that both hold. A connection ends with its key.
 */
public final class KeyedTls {
    private static final Logger LOG = LoggerFactory.getLogger(KeyedTls.class);

    /** The blocking sockets that are in use, with the certificate of the other side. */
    private final Map<Socket, Certificate> sockets = new WeakHashMap<>();
    private final List<Runnable> revocationListeners = new CopyOnWriteArrayList<>();
    private volatile Generation generation;

    /** Each change of the keys makes a new context, so that no session of the previous one can be resumed. */
    private record Generation(HeldKeys keys, Identities identities, SSLContext context) {
        static Generation of(HeldKeys keys) {
            try {
                var identities = new Identities(keys);
                var context = SSLContext.getInstance("TLSv1.3");
                context.init(new KeyManager[] {identities}, new TrustManager[] {new OnlyHeldKeys(identities)}, null);
                return new Generation(keys, identities, context);
            } catch (GeneralSecurityException missing) {
                throw new IllegalStateException("this Java has no TLS 1.3", missing);
            }
        }

        SSLParameters parameters() {
            var parameters = new SSLParameters();
            parameters.setProtocols(new String[] {"TLSv1.3"});
            parameters.setNeedClientAuth(true);
            // Each group that is offered costs a key pair, so there are only two. FIPS policies forbid x25519.
            parameters.setNamedGroups(new String[] {"x25519", "secp256r1"});
            parameters.setApplicationProtocols(identities.keyNames());
            parameters.setSignatureSchemes(identities.signatureSchemes());
            return parameters;
        }
    }

    private KeyedTls() {}

    /** TLS by one key that never changes. */
    public static KeyedTls of(ClusterKey key) {
        return following(new Keyring(HeldKeys.of(key)));
    }

    /** TLS by whichever keys the keyring holds. */
    public static KeyedTls following(Keyring keys) {
        var tls = new KeyedTls();
        keys.follow(tls::use);
        return tls;
    }

    private void use(HeldKeys keys) {
        var before = generation;
        generation = Generation.of(keys);
        if (before != null && !keys.all().containsAll(before.keys().all())) {
            closeRevoked();
            revocationListeners.forEach(Runnable::run);
        }
    }

    private synchronized void closeRevoked() {
        sockets.forEach((socket, peer) -> {
            if (!generation.identities().has(peer)) {
                try {
                    socket.close();
                } catch (IOException failed) {
                    LOG.debug("closing a connection of a dropped key: {}", failed.getMessage());
                }
            }
        });
    }

    /** The engine for one connection of an event loop, which must close it as {@link #onRevocation} says. */
    SSLEngine engine(boolean client) {
        var now = generation;
        var engine = now.context().createSSLEngine();
        engine.setUseClientMode(client);
        engine.setSSLParameters(now.parameters());
        engine.setHandshakeApplicationProtocolSelector((_, offered) -> now.identities().newestOf(offered));
        return engine;
    }

    /** Runs the listener after a key is dropped. It must close each engine whose session is not admitted any more. */
    public void onRevocation(Runnable listener) {
        revocationListeners.add(listener);
    }

    /** Whether the other side has proved a key that is still held. */
    public boolean admits(SSLSession session) {
        try {
            return generation.identities().has(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException handshaking) {
            return false;
        }
    }

    /** Does the handshake over a connected socket, and closes that when the other side's key is dropped. */
    Socket secure(Socket plain, boolean client) throws IOException {
        var now = generation;
        var secure = (SSLSocket) now.context().getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
        secure.setUseClientMode(client);
        secure.setSSLParameters(now.parameters());
        secure.setHandshakeApplicationProtocolSelector((_, offered) -> now.identities().newestOf(offered));
        secure.startHandshake();
        track(plain, secure.getSession());
        return secure;
    }

    private synchronized void track(Socket plain, SSLSession session) throws SSLException {
        if (!admits(session)) {
            throw new SSLException("the cluster key was dropped during the handshake");
        }
        sockets.put(plain, session.getPeerCertificates()[0]);
    }

    private static final class OnlyHeldKeys extends X509ExtendedTrustManager {
        private final Identities identities;

        OnlyHeldKeys(Identities identities) {
            this.identities = identities;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            if (!identities.has(chain[0])) {
                throw new CertificateException("the other side has a different cluster key");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
