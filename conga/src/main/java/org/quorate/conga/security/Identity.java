package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.quorate.cli.SavedText;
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
            return parse(read(file));
        } catch (GeneralSecurityException unusable) {
            throw new IOException(file + ": " + unusable.getMessage() + "; replace it, or remove it for a new key");
        }
    }

    /** Reads PEM text, and checks that the key belongs to the first certificate. */
    public static Identity parse(String pem) throws GeneralSecurityException {
        var chain = certificates(pem);
        var key = blocks(pem, "PRIVATE KEY").stream().findFirst()
                .orElseThrow(() -> new KeyException("no unencrypted PKCS #8 key ('openssl pkey' converts one)"));
        var publicKey = chain.getFirst().getPublicKey();
        try {
            var identity = new Identity(KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(key)), chain);
            var signature = identity.signature();
            signature.initSign(identity.key());
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            if (!signature.verify(signed)) {
                throw new SignatureException();
            }
            return identity;
        } catch (InvalidKeySpecException | SignatureException mismatch) {
            throw new KeyException("the key does not belong to the first certificate", mismatch);
        }
    }

    /** A signature with SHA-256 for this kind of key, not yet initialised. */
    public Signature signature() throws NoSuchAlgorithmException {
        return Signature.getInstance("SHA256with" + (key.getAlgorithm().equals("EC") ? "ECDSA" : key.getAlgorithm()));
    }

    private static void create(Path file, List<String> names) throws IOException, GeneralSecurityException {
        Files.setPosixFilePermissions(Files.createDirectories(file.getParent()),
                PosixFilePermissions.fromString("rwx------"));
        // The daemon and its admin command may both find no key.
        try (var lock = FileChannel.open(file.resolveSibling(".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); var _ = lock.lock()) {
            if (!Files.exists(file)) {
                var pair = newKeyPair();
                store(file, pair, HostCertificate.lasting(pair, names));
            }
        }
    }

    /** Writes a new key with a self-signed certificate for browsers into the file, whose folder must exist. */
    public static void issueForBrowsers(Path file, List<String> names, Instant now) throws IOException {
        try {
            var pair = newKeyPair();
            store(file, pair, HostCertificate.forBrowsers(pair, names, now));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static KeyPair newKeyPair() throws NoSuchAlgorithmException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static void store(Path file, KeyPair pair, byte[] certificate) throws IOException {
        AtomicFile.write(file, (pem("PRIVATE KEY", pair.getPrivate().getEncoded()) + pem("CERTIFICATE", certificate))
                .getBytes(UTF_8), 0600);
    }

    /** The certificates in a PEM file; at least one. */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            return certificates(read(file));
        } catch (CertificateException unusable) {
            throw new IOException(file + " holds no certificate in PEM format and UTF-8; replace it", unusable);
        }
    }

    private static List<X509Certificate> certificates(String pem) throws CertificateException {
        var chain = new ArrayList<X509Certificate>();
        for (var block : blocks(pem, "CERTIFICATE")) {
            chain.add((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block)));
        }
        if (chain.isEmpty()) {
            throw new CertificateException("no certificate in PEM format and UTF-8");
        }
        return chain;
    }

    private static String read(Path file) throws IOException {
        return SavedText.plain(Files.readAllBytes(file));
    }

    private static List<byte[]> blocks(String pem, String kind) throws CertificateException {
        try {
            return PEM.matcher(pem).results().filter(block -> block.group(1).equals(kind))
                    .map(block -> Base64.getMimeDecoder().decode(block.group(2))).toList();
        } catch (IllegalArgumentException malformed) {
            throw new CertificateException("damaged PEM text", malformed);
        }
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
        return contextWith(new FingerprintTrust(accepted));
    }

    /** A TLS context that presents this identity, and accepts the peers that one of the authorities has certified. */
    public SSLContext contextTrusting(List<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (var authority : authorities) {
                store.setCertificateEntry(fingerprint(authority), authority);
            }
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            return contextWith(trust.getTrustManagers());
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private SSLContext contextWith(TrustManager... trust) {
        try {
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("self", key, new char[0], chain.toArray(X509Certificate[]::new));
            var keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust, null);
            context.getServerSessionContext().setSessionCacheSize(256);
            return context;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
