package org.quorate.conga.luci;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.access.Guard;
import org.quorate.conga.access.SessionLimits;
import org.quorate.conga.cli.Program;
import org.quorate.conga.editor.Pages;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.security.AuditLog;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.conga.security.Permission;
import org.quorate.daemon.Signals;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web console, luci(8). */
public final class Luci implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Luci.class);

    private final Router<Permission> router = new Router<>();
    private final Pages pages = new Pages();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Path folder;
    private final List<String> names;
    private final AuditLog audit;
    private final Guard guard;
    private final Clusters clusters;
    private final WebServer server;
    private volatile Identity certificate;

    /** Starts to listen. */
    Luci(Path folder, InetSocketAddress address, List<String> moreNames, InstantSource clock, SessionLimits limits)
            throws IOException {
        this.folder = folder;
        names = Stream.concat(Stream.of("localhost", HostCertificate.hostName()), moreNames.stream())
                .map(name -> name.toLowerCase(Locale.ROOT)).toList();
        certificate = Identity.open(folder.resolve("server.pem"), names);
        var identity = identity(folder);
        var accounts = new Accounts(folder);
        audit = new AuditLog(folder.resolve("audit"));
        guard = new Guard(router, accounts, clock, limits);
        clusters = new Clusters(folder, identity);
        new ClusterApi(router, clusters, guard);
        new MembershipApi(router, clusters, identity);
        router.add("GET", "/api/v1/about", Permission.PUBLIC,
                _ -> Map.of("mode", "console", "setup", accounts.isEmpty(), "fingerprint", certificate.fingerprint()));
        router.add("GET", "/api/v1/audit", Permission.AUDIT, _ -> audit.recent());
        server = new WebServer(address, this::handle).secure(certificate.context(_ -> false), false, Optional.empty())
                .start();
        timer.scheduleWithFixedDelay(this::saveEvents, 10, 10, TimeUnit.SECONDS);
        LOG.info("listening on port {}, fingerprint {}{}", port(), certificate.fingerprint(),
                accounts.isEmpty() ? "; run 'luci_admin init' for the first log-in" : "");
    }

    public static void main(String[] arguments) {
        var options = new LuciOptions();
        Program.parse(options, arguments);
        options.server.serve("luci", (paths, address) -> {
            var luci = new Luci(folder(paths), address, options.names, InstantSource.system(),
                    new SessionLimits(options.idle, options.total));
            Signals.on("HUP", luci::reloadCertificate);
            return luci;
        });
    }

    static Path folder(Paths paths) {
        return paths.at("var/lib/luci");
    }

    /** The key that the agents know. It is not the one that browsers see, so that one can be replaced freely. */
    static Identity identity(Path folder) throws IOException {
        return Identity.open(folder.resolve("identity.pem"), List.of());
    }

    int port() {
        return server.port();
    }

    List<Router.Route<Permission>> routes() {
        return router.routes();
    }

    private Object handle(Exchange exchange) throws IOException, InterruptedException {
        // Against DNS rebinding, which needs a name: addresses are always accepted.
        if (!names.contains(exchange.host()) && !exchange.host().matches("[\\d.]+|.*:.*")) {
            throw new ApiException(421, "unknown-host", "luci does not know this host name; add -n NAME to LUCI_OPTS");
        }
        if (pages.serve(exchange)) {
            return Map.of();
        }
        var route = router.match(exchange);
        return audit.around(exchange, call -> {
            guard.check(call, route);
            return route.endpoint().handle(call);
        });
    }

    void reloadCertificate() {
        try {
            var next = Identity.open(folder.resolve("server.pem"), names);
            server.reload(next.context(_ -> false));
            certificate = next;
            LOG.info("certificate reloaded, fingerprint {}", next.fingerprint());
        } catch (IOException unusable) {
            LOG.error("keeping the old certificate: {}", unusable.getMessage());
        }
    }

    private void saveEvents() {
        for (var cluster : clusters.all()) {
            try {
                cluster.timeline().save();
            } catch (IOException failed) {
                LOG.warn("cannot save the events of {}: {}", cluster.name(), failed.getMessage());
            }
        }
    }

    @Override
    public void close() throws IOException {
        timer.close();
        server.close();
        clusters.close();
    }
}
