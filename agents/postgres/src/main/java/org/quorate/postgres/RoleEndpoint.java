package org.quorate.postgres;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.quorate.postgres.core.Instance.Role;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.trial.PortTrials;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Tells a load balancer by an HTTP status whether this node is the one for writers, or one for readers. */
final class RoleEndpoint {
    /**
     * The least time between two reopenings of the port. A firewall can also make the node's request to itself fail,
     * and a new socket does not help then.
     */
    private static final Duration BETWEEN_REPAIRS = Duration.ofMinutes(1);
    private static final List<Role> WRITERS = List.of(Role.PRIMARY, Role.PRIMARY_FOR_ALL);
    /** All but {@code /readers} are Patroni's. */
    private static final Map<String, List<Role>> PATHS = Map.of(
            "/", WRITERS,
            "/primary", WRITERS,
            "/master", WRITERS,
            "/leader", WRITERS,
            "/read-write", WRITERS,
            "/replica", List.of(Role.REPLICA),
            "/readers", List.of(Role.REPLICA, Role.PRIMARY_FOR_ALL),
            "/read-only", List.of(Role.REPLICA, Role.PRIMARY, Role.PRIMARY_FOR_ALL),
            "/health", List.of(Role.REPLICA, Role.PRIMARY, Role.PRIMARY_FOR_ALL, Role.RUNNING));

    private final int port;
    private final Supplier<Role> role;
    private final PortTrials trials;
    /** It is kept while it cannot be bound, since only a server that has run gives its sockets back. */
    private Optional<HttpServer> server = Optional.empty();
    private boolean listening;
    /** Why it is not {@link #listening}; else empty. */
    private String fault = "";
    private Moment nextRepair = Clock.MONOTONIC.now();

    /** With port 0, it does nothing. {@code role} is for any thread. */
    RoleEndpoint(int port, Supplier<Role> role) {
        this.port = port;
        this.role = role;
        trials = new PortTrials(port);
    }

    /** Listens on all addresses until the process ends, unless it does already. */
    void open() {
        if (port == 0 || listening) {
            return;
        }
        try {
            server = Optional.of(server.isPresent() ? server.get() : create());
            server.get().bind(new InetSocketAddress(port), 0);
            server.get().start();
            listening = true;
            fault = "";
        } catch (IOException taken) {
            if (fault.isEmpty()) {
                Log.write("cannot listen on role_port " + port + ": " + Failures.describe(taken));
            }
            fault = Failures.describe(taken);
        }
    }

    private HttpServer create() throws IOException {
        // Clients that send nothing must not use up the small heap.
        System.setProperty("sun.net.httpserver.maxReqTime", "5");
        System.setProperty("jdk.httpserver.maxConnections", "64");
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", "16384");
        var created = HttpServer.create();
        created.createContext("/", this::answer);
        created.setExecutor(Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("role-", 1).factory()));
        return created;
    }

    /** After each check: opens a port that was taken or has fallen silent, and asks those of the nodes. */
    void tend(ClusterView view, String serverStamp) {
        var now = Clock.MONOTONIC.now();
        if (listening && trials.fails(view.self()) && !now.isBefore(nextRepair)) {
            Log.write("role_port " + port + " does not answer its own node; opening it anew");
            nextRepair = now.plus(BETWEEN_REPAIRS);
            server.orElseThrow().stop(0);
            server = Optional.empty();
            listening = false;
        }
        open();
        trials.tend(view, serverStamp);
    }

    /** What this node publishes of its own port and those of the others. */
    LoginReport report(String self) {
        return trials.report(self, fault);
    }

    /** The status is all that a check reads, so no method gets a body. */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status(exchange.getRequestURI().getPath(), role.get()), -1);
        }
    }

    static int status(String path, Role role) {
        var roles = PATHS.get(path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path);
        return roles == null ? 404 : roles.contains(role) ? 200 : 503;
    }
}
