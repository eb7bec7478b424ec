package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.quorate.conga.cli.Program;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Router;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.conga.security.Permission;
import org.quorate.system.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificate that browsers see, and the authorities whose client certificates are accepted. */
final class ServerCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);
    private static final Duration RENEWAL = Duration.ofDays(7);

    private final Path file;
    private final Path authorityFile;
    private final List<String> names;
    private final WebServer server;
    private final InstantSource clock;
    private volatile Identity identity;

    private record Summary(String subject, String issuer, long expiresMs, String fingerprint) {}

    private record Upload(String pem) {}

    /** Switches the server to TLS, and adds the routes. */
    ServerCertificate(Router<Permission> router, Path folder, List<String> names, WebServer server,
            InstantSource clock) throws IOException {
        this.clock = clock;
        this.names = names;
        this.server = server;
        file = folder.resolve("server.pem");
        authorityFile = folder.resolve("client-ca.pem");
        identity = open();
        server.secure(context(identity), clientCertificates(), Optional.empty());
        router.add("GET", "/api/v1/certificate", Permission.ADMIN, _ -> summary())
                .summary("The console's certificate").returns(Summary.class);
        router.action("PUT", "/api/v1/certificate", Permission.ADMIN, call -> {
            replace(call.document(Upload.class).pem());
            call.describe(fingerprint());
        }).summary("Replace the console's key and certificate chain").takes(Upload.class);
    }

    /** Reads the file. Makes a certificate if there is none, or if one that luci made is about to expire. */
    private Identity open() throws IOException {
        if (!Files.exists(file) || isDue(Identity.open(file, names))) {
            Identity.issueForBrowsers(file, names, clock.instant());
            LOG.info("made a self-signed certificate for {}", String.join(", ", names));
        }
        return Identity.open(file, names);
    }

    private boolean isDue(Identity own) {
        var certificate = own.chain().getFirst();
        return HostCertificate.isRenewable(certificate)
                && certificate.getNotAfter().toInstant().isBefore(clock.instant().plus(RENEWAL));
    }

    void renewIfDue() {
        if (isDue(identity)) {
            reload();
        }
    }

    String fingerprint() {
        return identity.fingerprint();
    }

    private Summary summary() {
        var own = identity.chain().getFirst();
        return new Summary(own.getSubjectX500Principal().toString(), own.getIssuerX500Principal().toString(),
                own.getNotAfter().toInstant().toEpochMilli(), fingerprint());
    }

    private synchronized void replace(String pem) throws IOException {
        try {
            var next = Identity.parse(pem);
            next.chain().getFirst().checkValidity();
            var context = context(next);
            AtomicFile.write(file, pem.getBytes(UTF_8), 0600);
            use(next, context);
        } catch (CertificateExpiredException | CertificateNotYetValidException outdated) {
            throw ApiException.invalid("the certificate is not valid today; get a new one");
        } catch (GeneralSecurityException unusable) {
            throw ApiException.invalid(unusable.getMessage() + "; give a key, its certificate, then any issuers");
        }
    }

    /** Reads the files again. Open connections stay as they are. */
    synchronized void reload() {
        try {
            var next = open();
            use(next, context(next));
        } catch (IOException unusable) {
            LOG.error("keeping the old certificate: {}", Program.describe(unusable));
        }
    }

    private void use(Identity next, SSLContext context) throws IOException {
        server.reload(context, clientCertificates());
        identity = next;
        LOG.info("certificate reloaded, fingerprint {}", fingerprint());
    }

    private SSLContext context(Identity own) throws IOException {
        return Files.exists(authorityFile) ? own.contextTrusting(Identity.certificates(authorityFile))
                : own.context(_ -> false);
    }

    private WebServer.ClientCertificates clientCertificates() {
        return Files.exists(authorityFile) ? WebServer.ClientCertificates.WANTED : WebServer.ClientCertificates.NONE;
    }
}
