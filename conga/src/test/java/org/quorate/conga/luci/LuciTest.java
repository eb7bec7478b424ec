package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.access.LoginPolicy;
import org.quorate.conga.access.Role;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Edit;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.TrustedProxies;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.ricci.Ricci;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.system.Paths;
import tools.jackson.databind.JsonNode;

/** luci and the ricci of a stopped one-node cluster, both on loopback. */
class LuciTest {
    private static final String CONF = """
            <cluster name="alpha" config_version="7">
              <!-- before: <fencedevice passwd='0ld-s3cret'/> -->
              <clusternodes><clusternode name="n1" nodeid="1"/></clusternodes>
              <fencedevices><fencedevice name="pdu" agent="fence_none" passwd="s3cret"/></fencedevices>
              <site-note   rack='4'/>
            </cluster>
            """;
    /** Who may call each route: anybody, all users, or these roles and the console administrator. */
    private static final String ACCESS = """
            anybody: GET /about, POST /setup, POST /session
            all: GET /session, DELETE /session, POST /session/fresh, GET /session/list, DELETE /session/list/{id}
            all: PUT /password, GET /tokens, POST /tokens, DELETE /tokens/{id}, GET /clusters
            all: GET ~/state, GET ~/stream, GET ~/events, GET ~/explain, GET ~/versions, GET ~/versions/{version}
            all: GET ~/forms, GET ~/forms/{agent}, GET ~/draft, DELETE ~/draft, GET /openapi.json, GET /stream
            all: GET ~/what-if, GET ~/places, GET ~/effect, GET ~/incidents, GET ~/margins
            PLANNER CONFIGURATOR CLUSTER_ADMIN: PUT ~/draft, PATCH ~/draft, POST ~/draft/undo
            PLANNER CONFIGURATOR CLUSTER_ADMIN: POST ~/draft/rebase, POST ~/draft/preview
            CONFIGURATOR CLUSTER_ADMIN: POST ~/draft/apply, POST ~/draft/fence-test, POST ~/versions/{version}/rollback
            SERVICE_OPERATOR OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/service-actions
            OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/node-actions, POST ~/cluster-actions, GET ~/nodes/{node}/log
            OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/stop
            SERVICE_OPERATOR OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/service-commands
            SERVICE_OPERATOR OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/service-commands/preview
            OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/node-commands, POST ~/node-commands/preview
            OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/cluster-commands
            all: GET ~/walks, GET ~/walks/{id}
            SERVICE_OPERATOR OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/service-drills, POST ~/service-drills/preview
            SERVICE_OPERATOR OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/walks/{id}/abort
            FENCE_OPERATOR CLUSTER_ADMIN: POST ~/fence-drills, POST ~/fence-drills/preview
            FENCE_OPERATOR CLUSTER_ADMIN: POST ~/fence-commands, POST ~/fence-commands/preview
            CONFIGURATOR CLUSTER_ADMIN: POST ~/config-commands, POST ~/config-commands/preview
            FENCE_OPERATOR CLUSTER_ADMIN: POST ~/fence-actions, POST ~/fence-test
            FENCE_OPERATOR CLUSTER_ADMIN: GET ~/quorum-override, POST ~/quorum-override
            CLUSTER_ADMIN: POST ~/agents/probe, POST ~/agents/enrol, PUT ~/nodes/{node}/agent, DELETE ~
            CLUSTER_ADMIN: DELETE ~/nodes/{node}/agent, POST /agents/probe, POST /agents/enrol
            CLUSTER_ADMIN: POST /clusters, POST /import, POST ~/purge, POST ~/nodes/{node}/purge
            all: GET ~/versions/{version}/text, GET ~/versions/{version}/blame, GET ~/changes
            all: GET ~/draft/changes, GET ~/fence-proofs, GET ~/tasks/{id}
            PLANNER CONFIGURATOR CLUSTER_ADMIN: POST ~/draft/revert, POST ~/draft/merge
            OPERATOR FENCE_OPERATOR CLUSTER_ADMIN: POST ~/nodes/{node}/daemon-actions
            CLUSTER_ADMIN: POST ~/nodes/{node}/package-actions
            all: GET ~/nodes/{node}/inventory, GET ~/nodes/{node}/file
            CONSOLE_ADMIN: GET /users, PUT /users/{user}, DELETE /users/{user}, GET /audit, GET /audit/{format}
            CONSOLE_ADMIN: GET /certificate, PUT /certificate, GET /log-level, PUT /log-level
            """;
    private static final String DRAFT = "/clusters/alpha/draft";
    private static final AtomicLong SECONDS = new AtomicLong(1_800_000_000);
    private static final ApiContract CONTRACT = new ApiContract();
    private static final ListedAccounts SYSTEM = new ListedAccounts();

    @TempDir
    static Path folder;
    private static Paths node;
    private static Ricci ricci;
    private static RicciClient.Address agent;
    private static Luci luci;
    private static HttpClient http;
    private static ApiUser nobody;
    private static ApiUser ann;
    private static ApiUser bob;

    @BeforeAll
    static void start() throws Exception {
        node = new Paths(folder);
        new NodeConfiguration(node).write(new ConfigText(CONF));
        var loopback = new InetSocketAddress("127.0.0.1", 0);
        ricci = new Ricci(node, loopback, false, false);
        var usual = LoginPolicy.DEFAULT;
        luci = new Luci(Luci.folder(node), new Luci.Listener(loopback, List.of(), TrustedProxies.NONE),
                () -> Instant.ofEpochSecond(SECONDS.get()),
                new LoginPolicy(usual.methods(), usual.idle(), usual.total(), Duration.ZERO), SYSTEM);
        http = HttpClient.newBuilder().sslContext(Ricci.identity(node).context(_ -> true)).build();
        nobody = new ApiUser(http, luci.port(), CONTRACT);
        var setup = Map.of("token", new Accounts(Luci.folder(node)).newSetupToken(), "user", "ann",
                "password", ApiUser.PASSWORD);
        nobody.call("POST", "/setup", setup).ok();
        assertThat(nobody.call("POST", "/setup", setup).code()).isEqualTo("wrong-token");
        ann = nobody.logIn("ann");
        CONTRACT.use(ann.get("/openapi.json").ok());
        ann.call("PUT", "/users/bob", Map.of("password", ApiUser.PASSWORD)).ok();
        bob = nobody.logIn("bob");
        agent = new RicciClient.Address("127.0.0.1", ricci.port(), Ricci.identity(node).fingerprint());
        ann.call("POST", "/agents/enrol", Map.of("host", agent.host(), "port", agent.port(),
                "fingerprint", agent.fingerprint(), "secret", Ricci.clients(node).newCode(false))).ok();
        ann.call("POST", "/import", Map.of("agents", Map.of("n1", agent))).ok();
    }

    @BeforeEach
    void resetConfiguration() throws Exception {
        Files.writeString(node.clusterConf(), CONF);
        ann.call("DELETE", DRAFT, "").ok();
    }

    @AfterAll
    static void stop() throws IOException {
        http.shutdownNow();
        luci.close();
        ricci.close();
    }

    private static void grantBob(String scope, Role role) throws Exception {
        ann.call("PUT", "/users/bob", Map.of("roles", Map.of(scope, role))).ok();
    }

    private static ApiUser tokenOf(ApiUser user, Role most) throws Exception {
        return nobody.with("Authorization", "Bearer " + user.call("POST", "/tokens",
                Map.of("name", "test", "days", 1, "roles", Map.of("*", most))).ok().get("token").asString());
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void everyRouteAdmitsExactlyItsRoles(Role role) throws Exception {
        var table = new HashMap<String, List<String>>();
        ACCESS.lines().map(line -> line.split(": ")).forEach(row -> Stream.of(row[1].split(", "))
                .forEach(route -> table.put(route.replace("~", "/clusters/{cluster}"), List.of(row[0].split(" ")))));
        assertThat(luci.routes()).map(route -> route.method() + " " + route.path().substring("/api/v1".length()))
                .containsExactlyInAnyOrderElementsOf(table.keySet());
        grantBob("*", role);
        var user = tokenOf(bob, Role.CONSOLE_ADMIN);
        for (var row : table.entrySet()) {
            var words = row.getKey().replaceAll("\\{\\w+}", "absent").split(" ");
            boolean allowed = role == Role.CONSOLE_ADMIN
                    || !Collections.disjoint(row.getValue(), List.of("anybody", "all", role.name()));
            var reply = user.call(words[0], words[1], "");
            assertThat(reply.code().equals("forbidden")).as(row.getKey()).isNotEqualTo(allowed);
            assertThat(reply.status()).as(row.getKey()).isLessThan(500);
            assertThat(nobody.call(words[0], words[1], "").status() == 401).as(row.getKey())
                    .isNotEqualTo(row.getValue().contains("anybody"));
        }
    }

    @Test
    void roleForOneClusterGivesNothingElsewhere() throws Exception {
        grantBob("beta", Role.CONSOLE_ADMIN);
        assertThat(bob.get("/clusters").ok()).isEmpty();
        assertThat(bob.get("/clusters/alpha/state?cluster=beta").code()).isEqualTo("forbidden");
        assertThat(bob.get("/users?cluster=beta").code()).isEqualTo("forbidden");
        assertThat(ann.get("/audit").ok().at("/entries/0").toString()).contains("bob", "/users", "denied: forbidden");
    }

    @Test
    void refusesANodeThatAnotherUserEnrolled() throws Exception {
        grantBob("alpha", Role.CLUSTER_ADMIN);
        assertThat(bob.call("PUT", "/clusters/alpha/nodes/n1/agent", agent).json().toString()).contains("its code");
    }

    @Test
    void refusesToCreateAClusterOverAnother() throws Exception {
        assertThat(ann.call("POST", "/clusters", Map.of("name", "beta", "agents", Map.of("n1", agent))).status())
                .isEqualTo(409);
        assertThat(node.clusterConf()).hasContent(CONF);
    }

    @ParameterizedTest
    @CsvSource({"/purge, another cluster", "/nodes/n1/purge, no other node", "/nodes/n2/purge, still in cluster.conf",
        "/nodes/n3/purge, not connected"})
    void refusesToPurgeAMachineThatIsInUse(String path, String why) throws Exception {
        String other = CONF.replace("alpha", "beta").replace("n1", "n2");
        Files.writeString(node.clusterConf(), other);
        assertThat(ann.call("POST", "/clusters/alpha" + path, "").json().toString()).contains(why);
        assertThat(tokenOf(ann, Role.CONSOLE_ADMIN).call("POST", "/clusters/alpha" + path, "").code())
                .isEqualTo("fresh-login");
        assertThat(node.clusterConf()).hasContent(other);
    }

    @Test
    void describesAMachine() throws Exception {
        Files.createFile(Files.createDirectories(node.at("etc/libvirt/qemu")).resolve("mail.xml"));
        Files.createFile(Files.createDirectories(node.at("etc/rc3.d")).resolve("S21cman"));
        assertThat(ann.get("/clusters/alpha/nodes/n1/inventory").ok().toString().replace('"', '\''))
                .contains("['mail']", "{'name':'cman','running':false,'atBoot':true,'sinceMs':0}");
    }

    @ParameterizedTest
    @CsvSource({"daemon, daemon-start, rgmanager, start ccsd first", "daemon, daemon-stop, ccsd, stop fenced first",
        "daemon, daemon-stop, sshd, choose one of", "daemon, install, storage, must be one of",
        "package, leave, n1, must be one of", "package, install, storage, add -I"})
    void refusesAnActionOnAMachine(String group, String action, String subject, String why) throws Exception {
        Files.createDirectories(node.runFolder());
        Files.writeString(node.pidFile("fenced"), ProcessHandle.current().pid() + "\n");
        var reply = ann.call("POST", "/clusters/alpha/nodes/n1/" + group + "-actions",
                Map.of("action", action, "subject", subject));
        Files.delete(node.pidFile("fenced"));
        assertThat(reply.json().toString()).contains(why);
    }

    @Test
    void resolvesAConflictOfPasswordsWithoutShowingThem() throws Exception {
        var revision = ann.call("PATCH", DRAFT, Map.of("revision", ann.get(DRAFT).ok().get("revision"), "edits",
                List.of(new Edit("set", List.of(1, 0), "", Map.of("passwd", "my-s3cret"), List.of()))))
                .ok().get("revision");
        Files.writeString(node.clusterConf(), CONF.replace("\"7", "\"8").replace("\"s3cret", "\"their-s3cret"));
        var changes = ann.get(DRAFT + "/changes").ok();
        assertThat(changes.toString()).doesNotContain("s3cret");
        var choices = Map.of(changes.at("/conflicts/0/path").asString(), "mine");
        assertThat(ann.call("POST", DRAFT + "/merge",
                Map.of("revision", revision, "activeVersion", 7, "choices", choices)).code()).isEqualTo("outdated");
        assertThat(ann.get(DRAFT).ok().get("active").toString()).contains("\"8\"", "hidden:").doesNotContain("s3cret");
        apply(ann.call("POST", DRAFT + "/merge",
                Map.of("revision", revision, "activeVersion", 8, "choices", choices)).ok()).ok();
        assertThat(node.clusterConf()).content().contains("my-s3cret");
    }

    @Test
    void keepsTheLastAdministrator() throws Exception {
        grantBob("*", Role.VIEWER);
        assertThat(ann.call("DELETE", "/users/ann", "").status()).isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource({"X-CSRF-Token, wrong, csrf", "Origin, https://other.example, cross-site",
        "Sec-Fetch-Site, same-site, cross-site", "Content-Type, text/plain, cross-site",
        "Authorization, Bearer wrong, login"})
    void refusesAWriteWithAWrongHeader(String header, String value, String code) throws Exception {
        assertThat(ann.with(header, value).call("DELETE", DRAFT, "").code()).isEqualTo(code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "null", "[]", "{'more':1}", "{'action':'fence','subject':'n1'}",
        "{'action':'enable','subject':'-l'}", "{'action':'enable'}"})
    void refusesABadServiceAction(String body) throws Exception {
        assertThat(ann.call("POST", "/clusters/alpha/service-actions", body.replace('\'', '"')).status())
                .isEqualTo(400);
    }

    @Test
    void refusesALargeBody() throws Exception {
        assertThat(nobody.call("POST", "/session", " ".repeat((16 << 10) + 1)).status()).isEqualTo(413);
    }

    @ParameterizedTest
    @CsvSource({"localhost, 200", "other.example, 421"})
    void checksTheHostNameAndSendsSecurityHeaders(String host, int status) throws IOException {
        try (var socket = http.sslContext().getSocketFactory().createSocket("127.0.0.1", luci.port())) {
            socket.getOutputStream().write(("GET / HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8)).startsWith("HTTP/1.1 " + status)
                    .contains("Strict-Transport-Security", "frame-ancestors 'none'", "nosniff");
        }
    }

    @Test
    void reloadsItsCertificate() throws Exception {
        var file = Luci.folder(node).resolve("server.pem");
        Files.delete(file);
        String next = Identity.open(file, List.of()).fingerprint();
        luci.reloadCertificate();
        assertThat(RicciClient.probe(Ricci.identity(node), new RicciClient.Address("127.0.0.1", luci.port(), ""))
                .fingerprint()).isEqualTo(next);
    }

    @Test
    void replacesItsCertificateOnlyWithAMatchingPair() throws Exception {
        var file = folder.resolve("upload/server.pem");
        String next = Identity.open(file, List.of()).fingerprint();
        String pem = Files.readString(file);
        String before = Files.readString(Luci.folder(node).resolve("server.pem"));
        String other = Ricci.identity(node).certificatePem();
        for (String bad : List.of("", other, other + pem, pem.replace("\nM", "\n="), pem.replace("\nM", "\nA"))) {
            assertThat(ann.call("PUT", "/certificate", Map.of("pem", bad)).status()).isEqualTo(400);
        }
        assertThat(Luci.folder(node).resolve("server.pem")).hasContent(before);
        ann.call("PUT", "/certificate", Map.of("pem", pem)).ok();
        assertThat(RicciClient.probe(Ricci.identity(node), new RicciClient.Address("127.0.0.1", luci.port(), ""))
                .fingerprint()).isEqualTo(next).isEqualTo(ann.get("/certificate").ok().get("fingerprint").asString());
    }

    @Test
    void logsInWithATrustedCertificateOfAKnownUser() throws Exception {
        var trusted = Identity.open(folder.resolve("browser/identity.pem"), List.of());
        var authority = Files.writeString(Luci.folder(node).resolve("client-ca.pem"), trusted.certificatePem());
        var byCertificate = Map.of("certificate", true);
        assertThat(nobody.call("POST", "/session", byCertificate).code()).isEqualTo("wrong-certificate");
        luci.reloadCertificate();
        try (var own = HttpClient.newBuilder().sslContext(trusted.context(_ -> true)).build();
                var sameName = HttpClient.newBuilder().sslContext(Ricci.identity(node).context(_ -> true)).build()) {
            var browser = new ApiUser(own, luci.port(), CONTRACT);
            assertThat(browser.call("POST", "/session", byCertificate).code()).isEqualTo("wrong-certificate");
            ann.call("PUT", "/users/" + HostCertificate.hostName(), Map.of("system", true)).ok();
            assertThat(browser.get("/clusters").status()).as("a certificate alone is no session").isEqualTo(401);
            browser.logIn(byCertificate).call("POST", "/session/fresh", byCertificate).ok();
            assertThat(browser.logIn("bob").call("POST", "/session/fresh", byCertificate).status()).isEqualTo(401);
            assertThatThrownBy(() -> new ApiUser(sameName, luci.port(), CONTRACT).logIn(byCertificate))
                    .isInstanceOf(IOException.class);
        } finally {
            Files.delete(authority);
            luci.reloadCertificate();
        }
    }

    @Test
    void groupGivesItsRoleToSystemAccountsWhileTheyAreMembers() throws Exception {
        SYSTEM.groups().putAll(Map.of("cleo", List.of("night shift"), "bob", List.of("night shift")));
        ann.call("PUT", "/users/@night%20shift", Map.of("system", true, "roles", Map.of("alpha", Role.PLANNER))).ok();
        for (String name : List.of("dan", "@night shift")) {
            assertThat(nobody.call("POST", "/session", Map.of("user", name, "password", ApiUser.PASSWORD)).code())
                    .isEqualTo("wrong-password");
        }
        grantBob("beta", Role.VIEWER);
        assertThat(bob.get(DRAFT).code()).as("a local account of the same name").isEqualTo("forbidden");
        var cleo = nobody.logIn("cleo");
        var token = tokenOf(cleo, Role.CONSOLE_ADMIN);
        token.call("DELETE", DRAFT, "").ok();
        assertThat(cleo.call("POST", DRAFT + "/apply", "").code()).isEqualTo("forbidden");
        SYSTEM.groups().clear();
        SECONDS.addAndGet(60);
        assertThat(List.of(cleo.get(DRAFT).code(), token.get(DRAFT).code())).containsOnly("forbidden");
        ann = nobody.logIn("ann");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.0/8, 200, 127.0.0.1", "127.0.0.2, 401, ''"})
    void tokenWorksOnlyFromItsSourcesAndRecordsItsUse(String source, int status, String usedFrom) throws Exception {
        var token = nobody.with("Authorization", "Bearer " + ann.call("POST", "/tokens",
                Map.of("name", source, "days", 1, "sources", List.of(source))).ok().get("token").asString());
        assertThat(token.get("/clusters").status()).isEqualTo(status);
        var listed = ann.get("/tokens").ok().valueStream().toList().getLast();
        assertThat(listed.get("usedFrom").asString()).isEqualTo(usedFrom);
        assertThat(token.call("DELETE", "/tokens/" + listed.get("id").asString(), "").status()).isEqualTo(401);
    }

    @Test
    void exportsTheAuditLogWithRequestIdsAndWithoutFormulas() throws Exception {
        var reply = ann.with("X-Request-Id", "job-7").call("POST", "/tokens", Map.of("name", "=\"a\"", "days", 0));
        assertThat(reply.headers().allValues("X-Request-Id")).containsExactly("job-7");
        assertThat(download("/audit/csv")).endsWith("""
                "ann","local","127.0.0.1","job-7","POST /api/v1/tokens","'=""a""\","failed: invalid"\r
                """);
        assertThat(download("/audit/jsonl?from=2000-01-01")).contains("\"request\":\"job-7\"");
        assertThat(download("/audit/jsonl?to=2000-01-01")).isEmpty();
        assertThat(ann.get("/audit/csv?to=yesterday").status()).isEqualTo(400);
    }

    private static String download(String path) throws Exception {
        return new String(ann.open("GET", path, "").body().readAllBytes(), UTF_8);
    }

    @Test
    void passwordsSessionsAndTokensExpire() throws Exception {
        var token = tokenOf(ann, Role.VIEWER);
        assertThat(token.get("/users").code()).isEqualTo("forbidden");
        SECONDS.addAndGet(10 * 60);
        assertThat(ann.call("POST", "/clusters/alpha/fence-actions", "").code()).isEqualTo("fresh-login");
        ann.call("POST", "/session/fresh", Map.of("password", ApiUser.PASSWORD)).ok();
        grantBob("*", Role.VIEWER);
        bob.with("X-Unattended", "1").get("/clusters").ok();
        assertThat(bob.with("X-Unattended", "1").get("/session").ok().get("idleLeftMs").asLong())
                .isBetween(1L, Duration.ofMinutes(5).toMillis());
        SECONDS.addAndGet(10 * 60);
        assertThat(bob.get("/clusters").status()).isEqualTo(401);
        for (int minute = 20; minute <= 490; minute += 10, SECONDS.addAndGet(10 * 60)) {
            assertThat(ann.get("/clusters").status()).isEqualTo(minute <= 480 ? 200 : 401);
        }
        token.get("/clusters").ok();
        SECONDS.addAndGet(Duration.ofDays(1).toSeconds());
        assertThat(token.get("/clusters").status()).isEqualTo(401);
        ann = nobody.logIn("ann");
        bob = nobody.logIn("bob");
    }

    @Test
    @Timeout(60)
    void limitsStreamsAndEndsThemWithTheRole() throws Exception {
        grantBob("alpha", Role.VIEWER);
        var streams = new ArrayList<InputStream>();
        for (int i = 0; i < 8; i++) {
            streams.add(bob.open("GET", "/clusters/alpha/stream", "").body());
        }
        assertThat(bob.get("/clusters/alpha/stream").status()).isEqualTo(429);
        grantBob("beta", Role.VIEWER);
        for (var stream : streams) {
            assertThat(new String(stream.readAllBytes(), UTF_8)).startsWith("event: snapshot");
        }
    }

    @Test
    @Timeout(60)
    void streamsTheVisibleClustersWithGzipUntilLogOut() throws Exception {
        grantBob("alpha", Role.VIEWER);
        var session = nobody.logIn("bob");
        var body = session.with("Accept-Encoding", "gzip").open("GET", "/stream", "").body();
        try (var in = new GZIPInputStream(body)) {
            assertThat(nextChange(in)).startsWith("event: snapshot\ndata: {\"name\":\"alpha\"");
            grantBob("beta", Role.VIEWER);
            assertThat(nextChange(in)).isEqualTo("event: gone\ndata: {\"name\":\"alpha\"}\n\n");
            session.call("DELETE", "/session", "").ok();
            assertThat(new String(in.readAllBytes(), UTF_8)).doesNotContain("alpha");
        }
    }

    /** The next event that adds or removes a cluster. A Reader would wait for more than has arrived. */
    private static String nextChange(InputStream in) throws IOException {
        var event = new StringBuilder();
        while (event.indexOf("\n\n") < 0) {
            event.appendCodePoint(in.read());
        }
        return event.toString().matches("(?s)event: (alive|patch).*") ? nextChange(in) : event.toString();
    }

    @Test
    void appliesAnEditWithoutShowingOrLosingAnything() throws Exception {
        var view = setVotes();
        assertThat(view.toString()).doesNotContain("s3cret").contains("use password_script");
        assertThat(ann.call("PUT", DRAFT, Map.of("revision", "older", "text", "")).status()).isEqualTo(409);
        apply(view).ok();
        assertThat(node.clusterConf()).hasContent(CONF.replace("\"7\"", "\"8\"").replace("\"1\"", "\"1\" votes=\"2\""));
    }

    @Test
    void mergesADraftWithANewerConfiguration() throws Exception {
        var view = setVotes();
        Files.writeString(node.clusterConf(), CONF.replace("nodeid=", "votes=\"3\" nodeid="));
        assertThat(ann.call("POST", DRAFT + "/rebase", "").status()).isEqualTo(409);
        Files.writeString(node.clusterConf(), CONF.replace("\"7\"", "\"8\"").replace("'4'", "'5'"));
        assertThat(apply(view).code()).isEqualTo("outdated");
        apply(ann.call("POST", DRAFT + "/rebase", "").ok()).ok();
        assertThat(node.clusterConf()).content().contains("\"9\"", "'5'", "votes=\"2\"");
    }

    @ParameterizedTest
    @CsvSource({"' passwd=', ' login=', 400", "</cluster>, '', 422"})
    void keepsButDoesNotApplyABrokenDraft(String from, String to, int status) throws Exception {
        var view = ann.get(DRAFT).ok();
        var broken = ann.call("PUT", DRAFT,
                Map.of("revision", view.get("revision"), "text", view.get("text").asString().replace(from, to))).ok();
        assertThat(broken.toString()).doesNotContain("s3cret");
        assertThat(apply(broken).status()).isEqualTo(status);
        assertThat(ann.call("POST", DRAFT + "/undo", "").ok().get("difference")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"member, true", "lost, true", "offline, false"})
    void refusesToReplaceAMachineThatMayStillRun(String state, boolean quorate) {
        var status = new NodeStatus("alpha", "n1", 1, new ClusterStatus.Quorum(1, quorate, 2, 2, 3, 0),
                List.of(new ClusterStatus.Node("n3", 3, 1, state, false, false, 1, 0, 0, List.of())), true, false,
                List.of(), List.of(), List.of(), Evidence.NONE);
        assertThatThrownBy(() -> MembershipApi.requireVacant(status, "n3")).isInstanceOf(ApiException.class);
    }

    private static JsonNode setVotes() throws Exception {
        return ann.call("PATCH", DRAFT, Map.of("revision", ann.get(DRAFT).ok().get("revision"),
                "edits", List.of(new Edit("set", List.of(0, 0), "", Map.of("votes", "2"), List.of())))).ok();
    }

    private static ApiUser.Reply apply(JsonNode view) throws Exception {
        return ann.call("POST", DRAFT + "/apply", Map.of("revision", view.get("revision")));
    }
}
