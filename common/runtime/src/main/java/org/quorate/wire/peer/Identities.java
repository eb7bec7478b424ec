package org.quorate.wire.peer;

import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key manager with an identity for each held cluster key and algorithm. The JDK's needs a key store, which spends
 * time and memory on encrypting the key. The handshake's ALPN extension chooses the cluster key by its name.
 */
final class Identities extends X509ExtendedKeyManager {
    private static final Logger LOG = LoggerFactory.getLogger(Identities.class);

    /** The newest first. */
    private final Map<String, ClusterKey> byName = new LinkedHashMap<>();
    /** Filled on demand, since most clusters never need P-256. Empty if this Java lacks the algorithm. */
    private final Map<String, Optional<Identity>> byAlias = new ConcurrentHashMap<>();
    private final String current;
    private final List<IdentityAlgorithm> offered;

    private record Identity(PrivateKey key, X509Certificate certificate) {}

    Identities(HeldKeys keys) {
        keys.all().forEach(key -> byName.put(nameOf(key), key));
        current = nameOf(keys.current());
        offered = identity(current, IdentityAlgorithm.ED25519).isPresent() ? List.of(IdentityAlgorithm.values())
                : List.of(IdentityAlgorithm.P256);
    }

    private static String nameOf(ClusterKey key) {
        return "quorate-key-" + key.id();
    }

    private static String aliasOf(String name, IdentityAlgorithm algorithm) {
        return name + " " + algorithm;
    }

    private Optional<Identity> identity(String name, IdentityAlgorithm algorithm) {
        return byAlias.computeIfAbsent(aliasOf(name, algorithm), _ -> {
            try {
                var pair = algorithm.derive(byName.get(name));
                return Optional.of(new Identity(pair.getPrivate(), (X509Certificate) CertificateFactory
                        .getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(SelfSigned.certificate(pair, algorithm)))));
            } catch (GeneralSecurityException missing) {
                LOG.info("TLS does without {}: {}", algorithm.signature, missing.getMessage());
                return Optional.empty();
            }
        });
    }

    String[] keyNames() {
        return byName.keySet().toArray(String[]::new);
    }

    String[] signatureSchemes() {
        return offered.stream().map(algorithm -> algorithm.tlsScheme).toArray(String[]::new);
    }

    /** The newest of the offered names that is known here; empty, which to the JDK means no choice, if none is. */
    String newestOf(List<String> names) {
        return byName.keySet().stream().filter(names::contains).findFirst().orElse("");
    }

    /** Whether the certificate is over the public key of one of these identities. */
    boolean has(Certificate other) {
        var key = other.getPublicKey();
        return offered.stream().filter(algorithm -> algorithm.keyType.equals(key.getAlgorithm()))
                .flatMap(algorithm -> byName.keySet().stream().flatMap(name -> identity(name, algorithm).stream()))
                .anyMatch(one -> Arrays.equals(one.certificate().getPublicKey().getEncoded(), key.getEncoded()));
    }

    /**
     * The JDK asks for each key type in the order of the other side, and release 0.4.0 lists P-256 first although it
     * would refuse it. So all types but the first that both sides allow get null.
     */
    private String alias(String negotiated, SSLSession handshake, String... types) {
        String name = byName.containsKey(negotiated) ? negotiated : current;
        var session = (ExtendedSSLSession) handshake;
        return offered.stream()
                .filter(one -> List.of(session.getLocalSupportedSignatureAlgorithms()).contains(one.signature)
                        && List.of(session.getPeerSupportedSignatureAlgorithms()).contains(one.signature))
                .findFirst().filter(one -> List.of(types).contains(one.keyType) && identity(name, one).isPresent())
                .map(one -> aliasOf(name, one)).orElse(null);
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        var secure = (SSLSocket) socket;
        return alias(secure.getHandshakeApplicationProtocol(), secure.getHandshakeSession(), types);
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        return alias(engine.getHandshakeApplicationProtocol(), engine.getHandshakeSession(), types);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return chooseClientAlias(new String[] {type}, issuers, socket);
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return chooseEngineClientAlias(new String[] {type}, issuers, engine);
    }

    /** None, because the choice depends on the handshake. */
    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return null;
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return getClientAliases(type, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return new X509Certificate[] {byAlias.get(alias).orElseThrow().certificate()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return byAlias.get(alias).orElseThrow().key();
    }
}
