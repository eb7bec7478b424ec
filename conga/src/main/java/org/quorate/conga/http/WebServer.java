package org.quorate.conga.http;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening port with the suite's limits, security headers and error format. */
public final class WebServer implements Closeable {
    /** The content security policy; a page may append a style nonce. */
    public static final String POLICY = "default-src 'self'; script-src 'self'; img-src 'self' data:; connect-src"
            + " 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'; style-src 'self'";

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int MOST_CONNECTIONS = 400;
    private static final int MOST_CONNECTIONS_PER_ADDRESS = 100;
    private static final int MOST_REQUESTS = 500;
    /** Browsers also send the cookies of other applications in the domain. */
    private static final int HEADER_BYTES = 32 << 10;

    private final Server server;
    private final ServerConnector connector;
    private final StalledConnections stalled = new StalledConnections();
    private final Quota requests = new Quota(MOST_REQUESTS);
    private final TrustedProxies proxies;
    private final Router.Endpoint endpoint;
    private final SslContextFactory.Server tls = new SslContextFactory.Server();

    /** Whether the handshake asks for the client's certificate. */
    public enum ClientCertificates { NONE, WANTED, REQUIRED }

    /** The body of an error (RFC 9457). */
    record Problem(int status, String code, String title, String requestId) {}

    /** A server for plain HTTP that does not listen yet. */
    public WebServer(InetSocketAddress address, Router.Endpoint endpoint) {
        this(address, TrustedProxies.NONE, endpoint);
    }

    /** The same behind reverse proxies. */
    public WebServer(InetSocketAddress address, TrustedProxies proxies, Router.Endpoint endpoint) {
        this.endpoint = endpoint;
        this.proxies = proxies;
        var threads = new QueuedThreadPool(12, 2);
        threads.setReservedThreads(0);
        threads.setStopTimeout(500);
        threads.setVirtualThreadsExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server = new Server(threads);
        connector = new LimitedConnector(server,
                new ConnectionLimits(MOST_CONNECTIONS, MOST_CONNECTIONS_PER_ADDRESS, proxies, stalled::isServing),
                new HttpConnectionFactory(settings()));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.setIdleTimeout(IDLE.toMillis());
        connector.setAcceptQueueSize(MOST_CONNECTIONS);
        connector.setAcceptedSendBufferSize(128 << 10);
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                serve(request, response, callback);
                return true;
            }
        });
    }

    private static HttpConfiguration settings() {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setHeaderCacheSize(0);
        http.setRequestHeaderSize(HEADER_BYTES);
        // A page's path holds names such as 10.0.0.1/24. Paths are matched while still encoded, and name no file.
        http.setUriCompliance(UriCompliance.DEFAULT.with("names", UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING, UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
        // No SNI check: clients pin the key, and luci checks the Host header itself.
        http.addCustomizer(new SecureRequestCustomizer(false, Duration.ofDays(7).toSeconds(), false));
        return http;
    }

    /**
     * Switches to TLS with HTTP/2 and HTTP/1.1.
     *
     * @param withoutAlpn serves clients that name no protocol in their handshake; if empty, they get HTTP/1.1
     */
    public WebServer secure(SSLContext context, ClientCertificates clients,
            Optional<RawConnection.Dialogue> withoutAlpn) {
        use(context, clients);
        tls.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        var alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol(withoutAlpn.isPresent() ? "raw" : "http/1.1");
        var ssl = new SslConnectionFactory(tls, alpn.getProtocol());
        connector.setConnectionFactories(List.of(ssl, alpn, new HTTP2ServerConnectionFactory(settings()),
                new HttpConnectionFactory(settings())));
        connector.setDefaultProtocol(ssl.getProtocol());
        withoutAlpn.ifPresent(dialogue -> connector.addConnectionFactory(new AbstractConnectionFactory("raw") {
            @Override
            public Connection newConnection(Connector owner, EndPoint end) {
                return configure(new RawConnection(end, owner.getExecutor(), dialogue, stalled), owner, end);
            }
        }));
        return this;
    }

    private void use(SSLContext context, ClientCertificates clients) {
        tls.setSslContext(context);
        tls.setWantClientAuth(clients == ClientCertificates.WANTED);
        tls.setNeedClientAuth(clients == ClientCertificates.REQUIRED);
    }

    /** Uses another certificate for new connections. */
    public void reload(SSLContext context, ClientCertificates clients) throws IOException {
        try {
            tls.reload(_ -> use(context, clients));
        } catch (Exception failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    public WebServer start() throws IOException {
        try {
            server.start();
        } catch (Exception failed) {
            close();
            throw new IOException("cannot listen on port " + connector.getPort() + ": "
                    + Objects.requireNonNullElse(failed.getCause(), failed).getMessage()
                    + "; free it or choose another with -p", failed);
        }
        sweep();
        return this;
    }

    private void sweep() {
        stalled.close(connector.getConnectedEndPoints());
        server.getScheduler().schedule(this::sweep, IDLE);
    }

    public int port() {
        return connector.getLocalPort();
    }

    private void serve(Request request, Response response, Callback callback) {
        var exchange = new Exchange(request, response, proxies);
        exchange.respondWith("X-Request-Id", exchange.id());
        exchange.respondWith("Content-Security-Policy", POLICY);
        exchange.respondWith("X-Content-Type-Options", "nosniff");
        exchange.respondWith("Referrer-Policy", "no-referrer");
        exchange.respondWith("Cross-Origin-Opener-Policy", "same-origin");
        exchange.respondWith("Cache-Control", "no-store");
        // Waiting for a daemon is not idleness. Blocked reads and writes still time out.
        request.addIdleTimeoutListener(_ -> false);
        try (var _ = stalled.serving(request.getConnectionMetaData().getRemoteSocketAddress())) {
            answer(exchange);
            LOG.debug("{} {} from {}: status {}, request {}", exchange.method(), exchange.path(), exchange.address(),
                    response.getStatus(), exchange.id());
            callback.succeeded();
        } catch (IOException | InterruptedException gone) {
            callback.failed(new Request.Handler.AbortException(gone));
        }
    }

    private void answer(Exchange exchange) throws IOException, InterruptedException {
        if (!requests.tryAcquire(exchange.address())) {
            exchange.ignoreBody();
            refuse(exchange, new ApiException(503, "busy", "too many requests at once; try again"));
            return;
        }
        try {
            var result = endpoint.handle(exchange);
            if (!exchange.answered()) {
                exchange.send(200, "application/json", Json.bytes(result));
            }
        } catch (ApiException refused) {
            refuse(exchange, refused);
        } catch (IOException failed) {
            refuse(exchange, new ApiException(503, "unavailable", String.valueOf(failed.getMessage())));
        } catch (RuntimeException bug) {
            LOG.error("{} {}, request {}", exchange.method(), exchange.path(), exchange.id(), bug);
            refuse(exchange, new ApiException(500, "internal", "internal error; see the server's log"));
        } finally {
            requests.release(exchange.address());
        }
    }

    private static void refuse(Exchange exchange, ApiException why) throws IOException {
        if (exchange.answered()) {
            throw new IOException(why);
        }
        exchange.send(why.status(), "application/problem+json",
                Json.bytes(new Problem(why.status(), why.code(), why.getMessage(), exchange.id())));
    }

    @Override
    public void close() throws IOException {
        try {
            server.stop();
        } catch (Exception failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }
}
