package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.conga.http.Router;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.security.Identity;

class ServerCertificateTest {
    @TempDir
    Path folder;
    private Instant now = Instant.now();

    private ServerCertificate open() throws IOException {
        return new ServerCertificate(new Router<>(), folder, List.of("console.example.org"),
                new WebServer(new InetSocketAddress("127.0.0.1", 0), _ -> ""), () -> now);
    }

    @Test
    void makesACertificateThatAllBrowsersAcceptAndRenewsIt() throws Exception {
        String first = open().fingerprint();
        var made = Identity.certificates(folder.resolve("server.pem")).getFirst();
        assertThat(made.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
        assertThat(made.getSubjectAlternativeNames()).contains(List.of(2, "console.example.org"));
        assertThat(Duration.between(made.getNotBefore().toInstant(), made.getNotAfter().toInstant()))
                .isLessThan(Duration.ofDays(825));
        now = now.plus(Duration.ofDays(800));
        var running = open();
        running.renewIfDue();
        assertThat(running.fingerprint()).isEqualTo(first);
        now = now.plus(Duration.ofDays(15));
        running.renewIfDue();
        assertThat(running.fingerprint()).isNotEqualTo(first).isEqualTo(open().fingerprint());
    }

    @Test
    void neverReplacesAnotherCertificate() throws IOException {
        String given = Identity.open(folder.resolve("server.pem"), List.of()).fingerprint();
        now = Instant.parse("2060-01-01T00:00:00Z");
        assertThat(open().fingerprint()).isEqualTo(given);
    }
}
