package org.quorate.conga.ricci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

class RicciTest {
    private static final String CONF = "<cluster name='a' config_version='1'><!-- a > b --><x pass='s3>t'/></cluster>";
    private static final List<String> READ_ONLY = List.of("GET hello", "GET status", "GET explain", "GET /metrics",
            "GET tasks/x", "GET config/x", "GET history", "GET forms", "GET forms/x", "POST validate",
            "GET inventory", "POST secret-parameters", "GET places", "POST effect", "GET timeline", "GET margins");

    @TempDir
    Path folder;
    private Paths paths;
    private Identity identity;
    private Ricci ricci;
    private RicciClient client;

    @BeforeEach
    void start() throws IOException {
        paths = new Paths(folder);
        identity = Identity.open(folder.resolve("client/identity.pem"), List.of());
        ricci = new Ricci(paths, new InetSocketAddress("127.0.0.1", 0), true, false);
        client = new RicciClient(identity, RicciClient.probe(identity, address("")));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        ricci.close();
    }

    private RicciClient.Address address(String fingerprint) {
        return new RicciClient.Address("127.0.0.1", ricci.port(), fingerprint);
    }

    private String codeOf(String route) {
        try {
            client.send(route.split(" ")[0], route.split(" ")[1], List.of());
            return "";
        } catch (ApiException | IOException refused) {
            return refused instanceof ApiException known ? known.code() : "";
        }
    }

    @Test
    void everyRouteNeedsEnrolmentAndOnlyReadsAreOpenToReadOnlyClients() throws IOException {
        var routes = new AgentApi(ManagedNode.open(paths, folder, false), Ricci.clients(paths), auditLog()).routes()
                .stream().map(one -> one.method() + " " + one.path().replace("/agent/v1/", ""))
                .map(route -> route.replaceAll("\\{\\w+}", "x"))
                .filter(route -> !route.endsWith("enrolment")).toList();
        assertThat(routes).allMatch(route -> codeOf(route).equals("not-enrolled"));
        client.enrol("test", Ricci.clients(paths).newCode(true));
        assertThat(routes).filteredOn(route -> !codeOf(route).equals("read-only")).hasSameElementsAs(READ_ONLY);
        new NodeConfiguration(paths).write(new ConfigText(CONF));
        assertThat(client.config("disk").text()).contains("hidden:").doesNotContain("s3>t");
        client.send("DELETE", "enrolment", List.of());
        assertThat(client.enrolled()).isFalse();
    }

    @Test
    void certificateHasTheNamesOfItsMachine() throws Exception {
        String host = HostCertificate.hostName().toLowerCase(Locale.ROOT);
        var other = new Paths(folder.resolve("other"));
        new NodeConfiguration(other).write(new ConfigText("""
                <cluster><clusternodes>
                  <clusternode name="alias.ring.example"/><clusternode name="peer.ring.example"/>
                </clusternodes></cluster>"""));
        Files.writeString(other.at("etc/hosts"), "127.0.1.1 full.example " + host + " alias # note\n0.0.0.0 ads\n");
        Files.writeString(other.at("etc/resolv.conf"), "search example.org example.net\n");
        assertThat(Ricci.identity(other).chain().getFirst().getSubjectAlternativeNames())
                .map(name -> name.get(1).toString())
                .contains("localhost", "full.example", "alias.ring.example", host.split("\\.")[0] + ".example.org")
                .doesNotContain("peer.ring.example", "ads", "note");
    }

    @Test
    void oneAddressGetsOnlyHalfOfTheDialoguesOfVersionOne() throws IOException {
        var clients = new ArrayList<OldClient>();
        try {
            for (int count = 1; count <= 13; count++) {
                clients.add(new OldClient());
                assertThat(clients.getLast().in.readLine() != null).isEqualTo(count <= 12);
            }
        } finally {
            for (var one : clients) {
                one.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, fence-agents, add -I", "true, emacs, choose one of", "true, storage, under QUORATE_ROOT"})
    void refusesToInstall(boolean installs, String set, String why) throws IOException {
        var tasks = ManagedNode.open(paths, folder, installs).tasks();
        assertThatThrownBy(() -> tasks.start(new Task.Order("a", new Operation("install", set, ""), "ann")))
                .hasMessageContaining(why);
    }

    @Test
    void clientRefusesAnotherKey() {
        try (var pinned = new RicciClient(identity, address(identity.fingerprint()))) {
            assertThatThrownBy(pinned::hello).hasMessageContaining("its key has changed");
        }
    }

    @Test
    void taskGetsNamesAsTextRunsOnceAndSurvivesARestart() throws IOException {
        AtomicFile.write(Files.createDirectories(paths.at("usr/sbin")).resolve("clusvcadm"), """
                #!/bin/sh
                echo run >> "$0.runs"
                while [ -e "$0" ]; do sleep 0.05; done
                echo "$2"
                """.getBytes(UTF_8), 0755);
        client.enrol("test", Ricci.clients(paths).newCode(false));
        var order = new Task.Order("once", new Operation("disable", "it's $HOME; *", ""), "ann");
        client.send("POST", "tasks", order);
        await().until(() -> Files.exists(paths.at("usr/sbin/clusvcadm.runs")));
        stop();
        start();
        var task = client.send("POST", "tasks", order, Task.class);
        assertThat(task.running()).isTrue();
        Files.delete(paths.at("usr/sbin/clusvcadm"));
        assertThat(client.finish(task)).extracting(Task::state, Task::output)
                .containsExactly("succeeded", "it's $HOME; *");
        assertThat(paths.at("usr/sbin/clusvcadm.runs")).hasContent("run");
    }

    @Test
    void taskWaitsBrieflyForOneThatIsInItsWay() throws Exception {
        var script = Files.createDirectories(paths.at("etc/init.d")).resolve("fenced");
        AtomicFile.write(script, """
                #!/bin/sh
                while [ "$1" = stop ] && [ ! -e "$0.stopped" ]; do sleep 0.05; done
                """.getBytes(UTF_8), 0755);
        var tasks = ManagedNode.open(paths, folder, false).tasks();
        var start = new Task.Order("second", new Operation("daemon-start", "fenced", ""), "ann");
        var stopping = tasks.start(new Task.Order("first", new Operation("daemon-stop", "fenced", ""), "ann"));
        try {
            assertThatThrownBy(() -> tasks.start(start)).hasMessageContaining("busy with daemon-stop;");
        } finally {
            Files.createFile(script.resolveSibling("fenced.stopped"));
        }
        var starting = tasks.start(start);
        assertThat(tasks.poll(stopping.id()).state()).isEqualTo("succeeded");
        await().until(() -> tasks.poll(starting.id()).state().equals("succeeded"));
    }

    @Test
    void speaksTheDialogueOfVersionOne() throws IOException {
        try (var old = new OldClient()) {
            assertThat(old.read()).isEqualTo("<ricci version=\"1.0\" authenticated=\"false\"/>");
            assertThat(old.ask("list_modules", "", "")).contains("success=\"5\"");
            assertThat(old.ask("authenticate", "password='" + Ricci.clients(paths).newCode(false) + "'", ""))
                    .contains("success=\"0\"", "authenticated=\"true\"");
            assertThat(old.send("<ricci/>")).contains("success=\"1\"");
            assertThat(old.send("<?xml version='1.0'?><ricci version='2.0'/>")).contains("success=\"2\"");
            assertThat(old.ask("", "", "")).contains("success=\"3\"");
            assertThat(old.ask("dance", "", "")).contains("success=\"4\"");
            assertThat(old.ask("process_batch", "", "")).contains("success=\"11\"");
            assertThat(old.ask("list_modules", "", "")).contains("<module name=\"cluster\"/>");
            String batch = "<batch>"
                    + call("cluster", "set_cluster.conf", "<var name='cluster.conf'>" + CONF + "</var>")
                    + call("cluster", "get_cluster.conf", "") + call("service", "list", "")
                    + call("log", "get", "<var name='age' value='60'/>") + call("rpm", "list", "")
                    + call("cluster", "status", "") + "</batch>";
            Files.writeString(Files.createDirectories(paths.logFolder()).resolve("fenced.log"),
                    "%tF %<tT.000 fenced INFO  a <b>%n".formatted(LocalDateTime.now()));
            assertThat(old.ask("process_batch", "", batch)).containsSubsequence(CONF, "name=\"cman\"", "a &lt;b>",
                    "name=\"rpm\" status=\"4\"", "not supported", "name=\"cluster\" status=\"5\"");
            String id = old.ask("process_batch", "async='true'", batch).replaceAll(".*(batch_id=\"\\d+\").*", "$1");
            await().until(() -> old.ask("batch_report", id, "").contains(id + " status=\"4\""));
            assertThat(old.ask("batch_report", id, "")).contains("success=\"12\"");
            assertThat(old.ask("unauthenticate", "", "")).contains("authenticated=\"false\"");
            assertThat(old.send("<other/>")).isEqualTo("<not_ricci_message/>");
        }
    }

    @Test
    void closesVersionOneAfterFourFailures() throws IOException {
        try (var old = new OldClient()) {
            old.read();
            for (int i = 0; i < 4; i++) {
                assertThat(old.ask("authenticate", "password=''", "")).contains("success=\"10\"");
            }
            assertThat(old.read()).isEqualTo("<bye/>");
        }
    }

    @Test
    void batchContinuesAfterARestartWithoutRepeatingACall() throws IOException {
        var script = Files.createDirectories(paths.at("etc/init.d")).resolve("rgmanager");
        AtomicFile.write(script, """
                #!/bin/sh
                echo "$1" >> "$0.runs"
                while [ -e "$0" ]; do sleep 0.05; done
                """.getBytes(UTF_8), 0755);
        String set = "<set name='Cluster Service Manager'/>";
        String id;
        try (var old = trustedClient()) {
            id = old.ask("process_batch", "async='true'", "<batch>"
                    + call("rpm", "install", "<var name='sets'>" + set + "</var>")
                    + call("service", "start", "<var name='services'>" + set + "<service name='ricci'/></var>")
                    + call("cluster", "set_cluster.conf", "<var name='cluster.conf'>" + CONF + "</var>") + "</batch>")
                    .replaceAll(".*(batch_id=\"\\d+\").*", "$1");
        }
        await().until(() -> Files.exists(Path.of(script + ".runs")));
        stop();
        Files.delete(script);
        assertThat(paths.clusterConf()).doesNotExist();
        start();
        try (var old = trustedClient()) {
            await().until(() -> old.ask("batch_report", id, "").contains(id + " status=\"0\""));
        }
        assertThat(Path.of(script + ".runs")).hasContent("start");
        assertThat(paths.clusterConf()).hasContent(CONF);
    }

    @Test
    void keepsAnXvmKeyOutOfTheAuditLog() throws IOException {
        String key = "c2VjcmV0".repeat(4);
        String get = call("cluster", "get_xvm_key", "");
        try (var old = trustedClient()) {
            assertThat(old.ask("process_batch", "", "<batch>"
                    + call("cluster", "generate_xvm_key", "<var name='size' value='30'/>") + get
                    + call("cluster", "set_xvm_key", "<var name='key_base64' value='" + key + "'/>") + get
                    + call("cluster", "delete_xvm_key", "") + get + "</batch>"))
                    .containsPattern("value=\"[\\w+/]{40}\"").containsSubsequence(key, "there is no");
        }
        assertThat(auditLog().recent().toString()).contains("set_xvm_key").doesNotContain(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<ricci><a></b></ricci>", "<!DOCTYPE ricci><ricci/>", "<ricci batch='text'/>",
        "<ricci>&unknown;</ricci>"})
    void refusesAMalformedMessage(String message) throws IOException {
        try (var old = trustedClient()) {
            assertThat(old.send(message)).isEqualTo("<Timeout_reached_without_valid_XML_request/>");
        }
    }

    private AuditLog auditLog() throws IOException {
        return new AuditLog(Ricci.folder(paths).resolve("audit"), Ricci.identity(paths), InstantSource.system());
    }

    private OldClient trustedClient() throws IOException {
        Ricci.clients(paths).trust(identity.fingerprint(), "old", false);
        var old = new OldClient();
        old.read();
        return old;
    }

    private static String call(String module, String function, String variables) {
        return "<module name='%s'><request><function_call name='%s'>%s</function_call></request></module>"
                .formatted(module, function, variables);
    }

    private final class OldClient implements Closeable {
        private final SSLSocket socket;
        private final BufferedReader in;

        OldClient() throws IOException {
            socket = (SSLSocket) identity.context(_ -> true).getSocketFactory().createSocket("127.0.0.1", ricci.port());
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setSoTimeout(30_000);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        }

        String ask(String function, String attributes, String content) throws IOException {
            return send("<ricci version='1.0' function='%s' %s>%s</ricci>\n".formatted(function, attributes, content));
        }

        String send(String message) throws IOException {
            socket.getOutputStream().write(message.getBytes(UTF_8));
            return read();
        }

        String read() throws IOException {
            String line = in.readLine();
            return line.startsWith("<?xml") ? in.readLine() : line;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
