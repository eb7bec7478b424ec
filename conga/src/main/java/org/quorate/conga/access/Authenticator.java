package org.quorate.conga.access;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.quorate.conga.host.SystemAccounts;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.security.Throttle;
import org.quorate.conga.security.Tokens;

/** Checks a password or a client certificate. */
record Authenticator(Users users, LoginPolicy policy, Throttle throttle) {
    /** With {@code certificate}, the connection's certificate replaces the password, and the user may be empty. */
    record Credentials(String user, String password, boolean certificate) {}

    record Proof(String user, LoginPolicy.Method method) {
        String methodName() {
            return method.name().toLowerCase(Locale.ROOT);
        }
    }

    Proof verify(Exchange call, Credentials given) throws IOException, InterruptedException {
        return given.certificate() ? byCertificate(call, given.user()) : byPassword(call, given);
    }

    private Proof byPassword(Exchange call, Credentials given) throws IOException, InterruptedException {
        long began = System.nanoTime();
        // Looked up only once and behind the throttle: the name service can be slow, and its answer can change.
        var found = new AtomicReference<Optional<Account>>();
        boolean accepted = throttle.attempt(List.of(call.address(), Tokens.digest(given.user())), () -> {
            var user = users.find(given.user());
            found.set(user);
            // An unknown name may be a password typed into the wrong field.
            call.describe(user.map(Account::name).orElse("unknown user"));
            var verdict = user.isEmpty() ? SystemAccounts.Verdict.REFUSED
                    : users.logIn(user.get(), call.address(), given.password());
            if (verdict == SystemAccounts.Verdict.PASSWORD_EXPIRED) {
                throw new ApiException(401, "password-expired", "your password has expired; change it with passwd");
            }
            return verdict == SystemAccounts.Verdict.ACCEPTED;
        });
        if (!accepted) {
            Thread.sleep(policy.refusal().minusNanos(System.nanoTime() - began));
            throw new ApiException(401, "wrong-password", "wrong user or password");
        }
        return new Proof(given.user(), found.get().orElseThrow().method());
    }

    /** The handshake has checked the issuer. */
    private Proof byCertificate(Exchange call, String expected) {
        String name = call.certificate().flatMap(Authenticator::commonName).orElse("");
        call.describe("certificate " + name);
        if (!policy.methods().contains(LoginPolicy.Method.CERTIFICATE) || !List.of("", name).contains(expected)
                || users.find(name).filter(user -> users.admits(user, call.address())).isEmpty()) {
            throw new ApiException(401, "wrong-certificate", "the browser sent no valid certificate of this user");
        }
        return new Proof(name, LoginPolicy.Method.CERTIFICATE);
    }

    private static Optional<String> commonName(X509Certificate certificate) {
        try {
            // A resumed TLS session can outlive its certificate.
            certificate.checkValidity();
            return new LdapName(certificate.getSubjectX500Principal().getName()).getRdns().reversed().stream()
                    .filter(part -> part.getType().equals("CN")).map(part -> part.getValue().toString()).findFirst();
        } catch (InvalidNameException | CertificateException unusable) {
            return Optional.empty();
        }
    }
}
