package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.quorate.system.AtomicFile;

/** A private key with its certificate chain, kept in one PEM file. */
public record Identity(PrivateKey key, List<X509Certificate> chain) {
    private static final Pattern PEM = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]+)-----END");

    /** Reads the file. If there is none, creates it with a self-signed certificate, in a folder of mode 0700. */
    public static synchronized Identity open(Path file, List<String> names) throws IOException {
        try {
            if (!Files.exists(file)) {
                create(file, names);
            }
            var chain = certificates(file);
            var keys = blocks(file, "PRIVATE KEY");
            if (keys.isEmpty()) {
                throw new KeyException("no unencrypted PKCS #8 key");
            }
            return new Identity(KeyFactory.getInstance(chain.getFirst().getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst())), chain);
        } catch (GeneralSecurityException | IllegalArgumentException unusable) {
            throw new IOException(file + ": " + unusable.getMessage() + "; replace it, or remove it for a new key");
        }
    }

    private static void create(Path file, List<String> names) throws IOException, GeneralSecurityException {
        Files.setPosixFilePermissions(Files.createDirectories(file.getParent()),
                PosixFilePermissions.fromString("rwx------"));
        // The daemon and its admin command may both find no key.
        try (var lock = FileChannel.open(file.resolveSibling(".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); var _ = lock.lock()) {
            if (!Files.exists(file)) {
                var generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(256);
                var pair = generator.generateKeyPair();
                AtomicFile.write(file, (pem("PRIVATE KEY", pair.getPrivate().getEncoded())
                        + pem("CERTIFICATE", HostCertificate.selfSigned(pair, names))).getBytes(UTF_8), 0600);
            }
        }
    }

    /** The certificates in a PEM file; at least one. */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            var chain = new ArrayList<X509Certificate>();
            for (var block : blocks(file, "CERTIFICATE")) {
                chain.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block)));
            }
            if (chain.isEmpty()) {
                throw new CertificateException();
            }
            return chain;
        } catch (CertificateException | IllegalArgumentException | CharacterCodingException unusable) {
            throw new IOException(file + " holds no certificate in PEM format; replace it", unusable);
        }
    }

    private static List<byte[]> blocks(Path file, String kind) throws IOException {
        return PEM.matcher(Files.readString(file)).results().filter(block -> block.group(1).equals(kind))
                .map(block -> Base64.getMimeDecoder().decode(block.group(2))).toList();
    }

    private static String pem(String kind, byte[] der) {
        return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
                + "\n-----END " + kind + "-----\n";
    }

    public String fingerprint() {
        return fingerprint(chain.getFirst());
    }

    /** SHA-256 of the certificate, as browsers show it. */
    public static String fingerprint(X509Certificate certificate) {
        return Tokens.digest(encoded(certificate));
    }

    public String certificatePem() {
        return pem("CERTIFICATE", encoded(chain.getFirst()));
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** A TLS context that presents this identity, and accepts the peers whose fingerprint passes the test. */
    public SSLContext context(Predicate<String> accepted) {
        try {
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("self", key, new char[0], chain.toArray(X509Certificate[]::new));
            var keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[] {new FingerprintTrust(accepted)}, null);
            context.getServerSessionContext().setSessionCacheSize(256);
            return context;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
