package org.quorate.wire.peer;

import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager with an Ed25519 identity for each held cluster key. The JDK's needs a key store, which spends time and
 * memory on encrypting the key. An identity's alias is also its name in the handshake's ALPN extension.
 */
final class Identities extends X509ExtendedKeyManager {
    /** The newest first. */
    private final Map<String, Identity> byAlias = new LinkedHashMap<>();
    private final String current;

    private record Identity(PrivateKey key, X509Certificate certificate) {}

    Identities(HeldKeys keys) throws GeneralSecurityException {
        for (var key : keys.all()) {
            var pair = derivePair(key);
            byAlias.put(aliasOf(key), new Identity(pair.getPrivate(), (X509Certificate) CertificateFactory
                    .getInstance("X.509").generateCertificate(new ByteArrayInputStream(SelfSigned.certificate(pair)))));
        }
        current = aliasOf(keys.current());
    }

    private static String aliasOf(ClusterKey key) {
        return "quorate-key-" + key.id();
    }

    private static KeyPair derivePair(ClusterKey key) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("Ed25519");
        generator.initialize(255, new Seeded(key.derive("tls", 32)));
        return generator.generateKeyPair();
    }

    List<String> aliases() {
        return List.copyOf(byAlias.keySet());
    }

    /** The newest of the offered aliases that is known here; empty, which to the JDK means no choice, if none is. */
    String newestOf(List<String> offered) {
        return byAlias.keySet().stream().filter(offered::contains).findFirst().orElse("");
    }

    /** Whether the certificate is over the public key of one of these identities. */
    boolean has(Certificate other) {
        return byAlias.values().stream().anyMatch(one ->
                Arrays.equals(one.certificate().getPublicKey().getEncoded(), other.getPublicKey().getEncoded()));
    }

    /** Null if the keys have none of these types, as the JDK expects. */
    private String alias(String negotiated, String... types) {
        String alias = byAlias.containsKey(negotiated) ? negotiated : current;
        return List.of(types).contains(getPrivateKey(alias).getAlgorithm()) ? alias : null;
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return alias(((SSLSocket) socket).getHandshakeApplicationProtocol(), types);
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        return alias(engine.getHandshakeApplicationProtocol(), types);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return alias(((SSLSocket) socket).getHandshakeApplicationProtocol(), type);
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return alias(engine.getHandshakeApplicationProtocol(), type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return alias(current, type) == null ? null : aliases().toArray(String[]::new);
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return getClientAliases(type, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return new X509Certificate[] {byAlias.get(alias).certificate()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return byAlias.get(alias).key();
    }

    /** Gives the derived bytes to the key generator, once: that makes the key pair a function of the cluster key. */
    private static final class Seeded extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final byte[] seed;

        Seeded(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (bytes.length != seed.length) {
                throw new IllegalStateException("Ed25519 asked for " + bytes.length + " bytes");
            }
            System.arraycopy(seed, 0, bytes, 0, seed.length);
        }
    }
}
