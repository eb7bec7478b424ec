package org.quorate.conga.ricci;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.quorate.conga.cli.Command;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.ListenAddress;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.legacy.LegacyProtocol;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.security.AuditLog;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;
import org.quorate.conga.security.Pam;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node agent, ricci(8). */
public final class Ricci implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Ricci.class);
    private static final String OPTIONS = """
              -b address   listen on this address only
              -p port      listen on this port (11111)
              -L           also serve the protocol of ricci 1.0, for clients of RHEL 6
            """;

    private final ManagedNode node;
    private final WebServer server;

    /** Starts to listen. */
    public Ricci(Paths paths, InetSocketAddress address, boolean legacy) throws IOException {
        var identity = identity(paths);
        var clients = clients(paths);
        var audit = new AuditLog(folder(paths).resolve("audit"));
        node = ManagedNode.open(paths, folder(paths).resolve("tasks"));
        // Any certificate passes the handshake, so that it can enrol. Each request checks whether it is trusted.
        server = new WebServer(address, new AgentApi(node, clients, audit)).secure(identity.context(_ -> true), true,
                legacy ? Optional.of(new LegacyProtocol(node, clients, audit)) : Optional.empty()).start();
        LOG.info("listening on port {}, fingerprint {}", port(), identity.fingerprint());
    }

    public static void main(String[] arguments) {
        Daemon.main("ricci", arguments, OPTIONS, context -> {
            var line = DaemonOptions.parse("ricci", "b:p:L", context.arguments());
            AuditLog.copyToSyslog("ricci");
            try {
                return new Ricci(context.paths(), ListenAddress.of("ricci", line, RicciClient.PORT), line.has('L'));
            } catch (IOException failed) {
                throw new StartFailure(ExitStatus.FAILED, Command.describe(failed));
            }
        });
    }

    public static Path folder(Paths paths) {
        return paths.at("var/lib/ricci");
    }

    /** The agent's key, which is created at first use. */
    public static Identity identity(Paths paths) throws IOException {
        return Identity.open(folder(paths).resolve("identity.pem"), List.of());
    }

    public static Clients clients(Paths paths) {
        return new Clients(folder(paths), InstantSource.system(), secret -> Pam.accepts("ricci", "ricci", secret));
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() throws IOException {
        server.close();
        node.status().close();
    }
}
