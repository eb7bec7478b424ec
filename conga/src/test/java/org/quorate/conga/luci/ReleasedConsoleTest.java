package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.access.LoginPolicy;
import org.quorate.conga.activity.Timeline;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.TrustedProxies;
import org.quorate.conga.ricci.Ricci;
import org.quorate.conga.security.Clients;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** luci and ricci start on the folders of each release, and serve what its users had left there. */
class ReleasedConsoleTest {
    /** A time at which no stored token has expired. */
    private static final Instant NOW = Instant.parse("2027-01-09T12:00:00Z");

    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | task             | token
        0.2.0     | cqdq7vr25szr3tre | rhc_9e39ekmt_argyk7w4eb84rdrr28ymedyceqmcztwpn3kjimjzk9n8wsqhxb7k
        0.3.0     | ifqfuh7ew5pwnrvs | rhc_yp38fv4n_4f3eujwmecdqdifdtaq9zcs7pf8fc6i4qhr82qy4jh935ccduv6p
        0.4.0     | k4fj64b2n2584b37 | rhc_yh4ycj64_pq872bdshwhfut8sv3yadjivbcacrzbv3debi4eq9ypni7ytq2zg
        0.5.0     | dnssw4mrktpec46e | rhc_83iu8ktv_pgnphiu5xp9hpckczksg2e3zfsbqrxsy7m3ex24x94pamuuyhwp7
        0.6.0     | 2yszzs68bzm6axgd | rhc_zksanc49_bkk6ugkgjygsxhjsgy2b4wpiauwnifv3asf4trczkk76imu29tar
        """)
    void servesUsersTokensDraftsAndTasks(String release, String task, String token) throws Exception {
        var node = new Paths(StoredFiles.copy(release, "a", root));
        var loopback = new InetSocketAddress("127.0.0.1", 0);
        try (var ricci = new Ricci(node, loopback, false, false);
                var luci = startBeside(ricci, node);
                var http = HttpClient.newBuilder().sslContext(Ricci.identity(node).context(_ -> true)).build()) {
            var nobody = new ApiUser(http, luci.port(), new ApiContract());
            var ann = nobody.logIn("ann");

            assertThat(ann.get("/users").ok().toString()).contains("\"bob\"", "{\"disk\":\"OPERATOR\"}");
            assertThat(nobody.with("Authorization", "Bearer " + token).get("/clusters").ok().toString())
                    .contains("\"disk\"");
            var audit = ann.get("/audit").ok();
            assertThat(audit.get("intact").asBoolean()).isTrue();
            assertThat(audit.findValuesAsString("action")).contains("POST /api/v1/setup", "PUT /api/v1/users/bob");

            // These need ricci, so each side still trusts the key of the other.
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> ann.get("/clusters/disk/state").ok().toString().contains(task));
            assertThat(ann.get("/clusters/disk/draft").ok().get("text").asString()).contains("name=\"mail\"");
            assertThat(ann.get("/clusters/disk/fence-proofs").ok().findValuesAsString("node"))
                    .containsExactlyInAnyOrder("10.77.0.1", "10.77.0.2");
        }
        assertThat(Ricci.clients(node).all()).map(Clients.Client::name).containsExactly("luci@node");
        var audit = new AuditLog(Ricci.folder(node).resolve("audit"), Ricci.identity(node), () -> NOW);
        assertThat(audit.recent().intact()).isTrue();
        assertThat(audit.recent().entries()).map(AuditLog.Entry::action).contains("POST /agent/v1/enrolment");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | events | time of the last | its node
        0.2.0     | 9      | 1799486359265    | 10.77.0.1
        0.3.0     | 9      | 1799486247960    | 10.77.0.2
        0.4.0     | 9      | 1799486472238    | 10.77.0.2
        0.5.0     | 9      | 1799486699767    | 10.77.0.2
        """)
    void showsTheEventsThatLuciHasStored(String release, int count, long atMs, String node) throws Exception {
        var file = StoredFiles.copy(release, "a", root).resolve("var/lib/luci/clusters/disk.d/events.json");
        var stopped = new ClusterStatus("disk", "", 0, new ClusterStatus.Quorum(0, false, 0, 0, 0, 0), List.of(), false,
                false, List.of(), List.of(), Evidence.NONE);

        try (var feed = new EventFeed(file, _ -> List.of(), () -> { })) {
            assertThat(feed.events(stopped)).hasSize(count)
                    .startsWith(new Timeline.Event(atMs, "service", "service:web", "started", node));
        }
    }

    /** Only the port of the stored agent changes. */
    private static Luci startBeside(Ricci ricci, Paths node) throws IOException {
        var folder = Luci.folder(node);
        var stored = Registration.load(folder, "disk");
        var agent = stored.agents().get("10.77.0.1");
        stored.with("10.77.0.1", Optional.of(new RicciClient.Address(agent.host(), ricci.port(), agent.fingerprint())))
                .store(folder);
        return new Luci(folder, new Luci.Listener(new InetSocketAddress("127.0.0.1", 0), List.of(),
                TrustedProxies.NONE), () -> NOW, LoginPolicy.DEFAULT, new ListedAccounts());
    }
}
