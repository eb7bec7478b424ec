package org.quorate.postgres;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.quorate.postgres.core.Instance;

/** Tells a load balancer by an HTTP status whether this node is the one for writers, or one for readers. */
final class RoleEndpoint {
    private static final Map<String, List<Instance.Role>> PATHS = Map.of(
            "/primary", List.of(Instance.Role.PRIMARY, Instance.Role.PRIMARY_FOR_ALL),
            "/replica", List.of(Instance.Role.REPLICA),
            "/readers", List.of(Instance.Role.REPLICA, Instance.Role.PRIMARY_FOR_ALL));

    private RoleEndpoint() {}

    /** Listens on all addresses until the process ends. */
    static void start(int port, Supplier<Instance.Role> role) throws IOException {
        // Clients that send nothing must not use up the small heap.
        System.setProperty("sun.net.httpserver.maxReqTime", "5");
        System.setProperty("jdk.httpserver.maxConnections", "64");
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", "16384");
        var server = HttpServer.create(new InetSocketAddress(port), 0, "/", exchange -> answer(exchange, role.get()));
        server.setExecutor(Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("role-", 1).factory()));
        server.start();
    }

    private static void answer(HttpExchange exchange, Instance.Role role) throws IOException {
        try (exchange) {
            var roles = PATHS.get(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(roles == null ? 404 : roles.contains(role) ? 200 : 503, -1);
        }
    }
}
