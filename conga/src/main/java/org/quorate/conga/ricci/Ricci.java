package org.quorate.conga.ricci;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.quorate.conga.audit.AuditLog;
import org.quorate.conga.cli.Program;
import org.quorate.conga.cli.ServerOptions;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.host.Pam;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.legacy.LegacyProtocol;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.HostNames;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The node agent, ricci(8). */
public final class Ricci implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Ricci.class);

    private final ManagedNode node;
    private final LegacyProtocol versionOne;
    private final WebServer server;

    @Command(name = "ricci", separator = " ", description = "Lets luci and ccs manage this node.")
    private static final class Options {
        @Mixin
        final ServerOptions server = new ServerOptions(RicciClient.PORT);

        @Option(names = "-L", description = "Also serve the protocol of ricci 1.0, for the ccs and luci of RHEL 6.")
        boolean legacy;
        @Option(names = "-J", description = "Serve only the JSON API, which is the default, even with -L.")
        boolean jsonOnly;

        @Option(names = "-I", description = "Let clients install and upgrade a fixed list of packages.")
        boolean installs;
    }

    /** Starts to listen. */
    public Ricci(Paths paths, InetSocketAddress address, boolean legacy, boolean installs) throws IOException {
        var identity = identity(paths);
        var clients = clients(paths);
        var audit = new AuditLog(folder(paths).resolve("audit"), identity, InstantSource.system());
        node = ManagedNode.open(paths, folder(paths).resolve("tasks"), installs);
        versionOne = new LegacyProtocol(folder(paths).resolve("queue"), node, clients, audit);
        if (legacy) {
            versionOne.resume();
        }
        // Any certificate passes the handshake, so that it can enrol. Each request checks whether it is trusted.
        server = new WebServer(address, new AgentApi(node, clients, audit)).secure(identity.context(_ -> true),
                WebServer.ClientCertificates.REQUIRED, legacy ? Optional.of(versionOne) : Optional.empty()).start();
        LOG.info("listening on port {}, fingerprint {}", port(), identity.fingerprint());
    }

    public static void main(String[] arguments) {
        var options = new Options();
        Program.parse(options, arguments);
        options.server.serve("ricci",
                (paths, address) -> new Ricci(paths, address, options.legacy && !options.jsonOnly, options.installs));
    }

    public static Path folder(Paths paths) {
        return paths.at("var/lib/ricci");
    }

    /** The agent's key, which is created at first use. */
    public static Identity identity(Paths paths) throws IOException {
        var file = folder(paths).resolve("identity.pem");
        return Identity.open(file, Files.exists(file) ? List.of() : HostNames.of(paths));
    }

    public static Clients clients(Paths paths) {
        return new Clients(folder(paths), InstantSource.system(),
                (address, secret) -> new Pam("ricci").logIn("ricci", address, secret) == Pam.Verdict.ACCEPTED);
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() throws IOException {
        server.close();
        versionOne.close();
        node.status().close();
    }
}
