package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.conga.access.Role;
import org.quorate.conga.http.Network;
import org.quorate.conga.http.TrustedProxies;
import org.quorate.conga.node.Operation;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.testing.SourceTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** luci as scripts, browsers and proxies meet it. Loopback is a trusted proxy here. */
class LuciClientsTest {
    private static final String CONF = """
            <cluster name="alpha" config_version="1">
              <clusternodes><clusternode name="n1.example.org" nodeid="1"/></clusternodes>
              <rm><service name="web"/><vm name="mail"/></rm>
            </cluster>
            """;
    private static final String CLUSTER = "/clusters/alpha";

    @TempDir
    static Path folder;
    private static TestConsole console;

    @BeforeAll
    static void start() throws Exception {
        console = new TestConsole(folder, CONF, new TrustedProxies(List.of(Network.parse("127.0.0.1"))));
        console.install("usr/sbin/clusvcadm", "echo \"$@\"");
    }

    @AfterAll
    static void stop() throws IOException {
        console.close();
    }

    private static ApiUser tokenOf(ApiUser user) throws Exception {
        return console.nobody.with("Authorization", "Bearer " + user.call("POST", "/tokens",
                Map.of("name", "test", "days", 1)).ok().get("token").asString());
    }

    @Test
    @Timeout(60)
    void lockedAccountLosesSessionsStreamsAndTokensWithinAMinute() throws Exception {
        var session = console.user("lee", Role.VIEWER);
        var token = tokenOf(session);
        var stream = console.nobody.logIn("lee").open("GET", "/stream", "").body();
        int checks = console.system.checks().get();
        token.get("/clusters").ok();
        assertThat(console.system.checks()).as("the log-in's answer is remembered").hasValue(checks);
        console.system.locked().add("lee");
        console.seconds.addAndGet(55);
        assertThat(List.of(session.get("/clusters").status(), token.get("/clusters").status())).containsOnly(401);
        assertThat(new String(stream.readAllBytes(), UTF_8)).startsWith("event: snapshot");
        console.system.locked().remove("lee");
        console.seconds.addAndGet(55);
        token.get("/clusters").ok();
        assertThat(session.get("/clusters").status()).isEqualTo(401);
    }

    @Test
    void lockedAccountCannotLogInByCertificate() throws Exception {
        var trusted = Identity.open(folder.resolve("browser/identity.pem"), List.of());
        var authority = Files.writeString(Luci.folder(console.node).resolve("client-ca.pem"), trusted.certificatePem());
        console.luci.reloadCertificate();
        console.user(HostCertificate.hostName(), Role.VIEWER);
        try (var http = HttpClient.newBuilder().sslContext(trusted.context(_ -> true)).build()) {
            var browser = new ApiUser(http, console.luci.port(), new ApiContract());
            browser.logIn(Map.of("certificate", true));
            console.system.locked().add(HostCertificate.hostName());
            console.seconds.addAndGet(55);
            assertThat(browser.call("POST", "/session", Map.of("certificate", true)).code())
                    .isEqualTo("wrong-certificate");
        } finally {
            Files.delete(authority);
            console.luci.reloadCertificate();
        }
    }

    @Test
    void namesAnExpiredPasswordOnlyToThoseWhoKnowIt() throws Exception {
        console.user("eve", Role.VIEWER);
        console.system.expiredPasswords().add("eve");
        assertThat(console.nobody.call("POST", "/session", Map.of("user", "eve", "password", "other")).code())
                .isEqualTo("wrong-password");
        assertThat(console.nobody.call("POST", "/session", Map.of("user", "eve", "password", ApiUser.PASSWORD)).code())
                .isEqualTo("password-expired");
    }

    @Test
    void tellsTheClientsBehindAProxyApart() throws Exception {
        var token = tokenOf(console.user("max", Role.VIEWER));
        var guesser = console.nobody.with("X-Forwarded-For", "192.0.2.1");
        for (int attempt = 1; attempt <= 6; attempt++) {
            assertThat(guesser.call("POST", "/session", Map.of("user", "u" + attempt, "password", "x")).status())
                    .isEqualTo(attempt <= 5 ? 401 : 429);
        }
        console.nobody.with("X-Forwarded-For", "192.0.2.2").logIn("max");
        assertThat(console.admin.get("/audit").ok().at("/entries/0/address").asString()).isEqualTo("192.0.2.2");
        console.system.refusedAddresses().add("192.0.2.3");
        assertThat(token.with("X-Forwarded-For", "192.0.2.3").get("/clusters").status()).isEqualTo(401);
    }

    @Test
    void namesAProxyThatRewritesTheHost() throws Exception {
        assertThat(console.nobody.with("Origin", "https://console.example.org").with("Sec-Fetch-Site", "same-origin")
                .call("POST", "/session", "{}").json().toString()).contains("cross-site", "pass Host on");
    }

    @ParameterizedTest
    @CsvSource({"service, relocate, web, n1, 200", "service, enable, vm:mail, N1.example.org, 200",
        "service, relocate, shop, '', 404", "service, relocate, mail, '', 404", "service, relocate, web, n1.x, 404",
        "node, join, n2, '', 404", "cluster, maintenance-on, n2, '', 404", "fence, fence, n2, '', 404",
        "fence, confirm-off, n2, '', 404", "fence, confirm-stopped, shop, n1, 404",
        "fence, confirm-stopped, web, n1, 409", "service, confirm-stopped, web, n1, 400"})
    void actsOnlyOnNamesOfTheCluster(String group, String action, String subject, String target, int status)
            throws Exception {
        console.admin.call("POST", "/session/fresh", Map.of("password", ApiUser.PASSWORD)).ok();
        assertThat(console.admin.call("POST", CLUSTER + "/" + group + "-actions",
                new Operation(action, subject, target)).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"/nodes/n2/log, 404", "/nodes/n2/inventory, 404", "/tasks/No!, 400", "/nodes/a%2Fb/file, 400"})
    void refusesAnUnknownNameInThePath(String path, int status) throws Exception {
        assertThat(console.admin.get(CLUSTER + path).status()).isEqualTo(status);
    }

    @Test
    void findsATaskThatTheStateNoLongerShows() throws Exception {
        var ids = new ArrayList<String>();
        for (int i = 0; i < 11; i++) {
            ids.add(console.admin.call("POST", CLUSTER + "/service-actions", new Operation("stop", "web", "")).ok()
                    .get("id").asString());
        }
        await().until(() -> console.admin.get(CLUSTER + "/state").ok().toString(),
                state -> state.contains(ids.getLast()) && !state.contains(ids.getFirst()));
        var task = await().until(() -> console.admin.get(CLUSTER + "/tasks/" + ids.getFirst()).ok(),
                one -> one.get("state").asString().equals("succeeded"));
        assertThat(task.get("output").asString()).isEqualTo("-s web");
        assertThat(console.admin.get(CLUSTER + "/tasks/absent").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({"POST, /session", "PUT, /clusters/alpha/draft"})
    void answersALargeBodyWith413(String method, String path) throws Exception {
        assertThat(console.admin.call(method, path, " ".repeat(3 << 20)).code()).isEqualTo("too-large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ip:10.0.0.1%2F24", "fs:100%25", "smb:a%5Cb"})
    void servesThePageOfAnyNameWithForeignCookies(String name) throws Exception {
        var page = URI.create("https://127.0.0.1:" + console.luci.port() + "/c/alpha/resources/" + name);
        var response = console.http.send(HttpRequest.newBuilder(page).header("Cookie", "other=" + "x".repeat(12_000))
                .build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).contains("/assets/main-");
    }

    @Test
    void describesEveryFieldAndParameter() throws Exception {
        var document = console.admin.get("/openapi.json").ok();
        document.at("/components/schemas").forEachEntry((name, schema) -> schema.get("properties").forEachEntry(
                (field, about) -> assertThat(about.has("description")).as("%s.%s in api-fields.txt", name, field)
                        .isTrue()));
        assertThat(document.findValues("parameters").stream().flatMap(JsonNode::valueStream))
                .allMatch(parameter -> parameter.has("description"));
        assertThat(document.at("/components/schemas/Operation/properties/action/enum")).map(JsonNode::asString)
                .containsAll(Operation.SERVICE_ACTIONS.keySet());
    }

    /** The committed document has the version of the API, so that a release does not change it. */
    @Test
    void committedOpenApiIsCurrent() throws Exception {
        var document = console.admin.get("/openapi.json").ok();
        document.withObject("/info").put("version", "1");
        var mapper = JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
        String text = mapper.writerWithDefaultPrettyPrinter().writeValueAsString(
                mapper.treeToValue(document, Map.class)) + "\n";
        var file = SourceTree.at("docs/openapi.json");
        if (Boolean.getBoolean("quorate.write")) {
            Files.writeString(file, text);
        }
        assertThat(file).as("run this test with -Dquorate.write=true").hasContent(text);
    }
}
