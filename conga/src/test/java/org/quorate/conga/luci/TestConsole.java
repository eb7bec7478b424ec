package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.access.LoginPolicy;
import org.quorate.conga.access.Role;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.TrustedProxies;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.ricci.Ricci;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/** luci and the ricci of a stopped one-node cluster on loopback. Its users are system accounts, which log in fast. */
final class TestConsole implements Closeable {
    final AtomicLong seconds = new AtomicLong(Instant.now().getEpochSecond());
    final ListedAccounts system = new ListedAccounts();
    final Paths node;
    final Luci luci;
    final HttpClient http;
    final ApiUser nobody;
    final ApiUser admin;
    private final Ricci ricci;

    TestConsole(Path folder, String conf, TrustedProxies proxies) throws Exception {
        node = new Paths(folder);
        new NodeConfiguration(node).write(new ConfigText(conf));
        var loopback = new InetSocketAddress("127.0.0.1", 0);
        ricci = new Ricci(node, loopback, false, false);
        var usual = LoginPolicy.DEFAULT;
        luci = new Luci(Luci.folder(node), new Luci.Listener(loopback, List.of("console.example.org"), proxies),
                () -> Instant.ofEpochSecond(seconds.get()),
                new LoginPolicy(usual.methods(), usual.total(), usual.total(), Duration.ZERO), system);
        http = HttpClient.newBuilder().sslContext(Ricci.identity(node).context(_ -> true)).build();
        nobody = new ApiUser(http, luci.port(), new ApiContract());
        nobody.call("POST", "/setup", Map.of("token", new Accounts(Luci.folder(node)).newSetupToken(), "user", "ann"))
                .ok();
        admin = nobody.logIn("ann");
        var agent = new RicciClient.Address("127.0.0.1", ricci.port(), Ricci.identity(node).fingerprint());
        admin.call("POST", "/agents/enrol", Map.of("host", agent.host(), "port", agent.port(),
                "fingerprint", agent.fingerprint(), "secret", Ricci.clients(node).newCode(false))).ok();
        admin.call("POST", "/import", Map.of("agents", Map.of(new ConfigText(conf).nodeNames().getFirst(), agent)))
                .ok();
    }

    ApiUser user(String name, Role role) throws Exception {
        admin.call("POST", "/session/fresh", Map.of("password", ApiUser.PASSWORD)).ok();
        admin.call("PUT", "/users/" + name, Map.of("system", true, "roles", Map.of("*", role))).ok();
        return nobody.logIn(name);
    }

    /** Installs a shell script below the node's root. */
    void install(String path, String script) throws IOException {
        Files.createDirectories(node.at(path).getParent());
        AtomicFile.write(node.at(path), ("#!/bin/sh\n" + script).getBytes(UTF_8), 0755);
    }

    @Override
    public void close() throws IOException {
        http.shutdownNow();
        luci.close();
        ricci.close();
    }
}
