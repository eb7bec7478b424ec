package org.quorate.conga.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.conga.security.Tokens;
import tools.jackson.databind.JsonNode;

/** A connection to one ricci whose certificate is pinned. Any thread may use it. */
public final class RicciClient implements Closeable {
    public static final int PORT = 11_111;

    private static final Duration QUICK = Duration.ofSeconds(10);
    private static final Duration READ = Duration.ofSeconds(30);
    private static final Duration WRITE = Duration.ofSeconds(150);
    private static final int LARGEST_REPLY = 8 << 20;

    private final Address address;
    private final SSLContext tls;
    private HttpClient http;

    /** Where a ricci listens, and the fingerprint that it must have. Port 0 stands for the usual one. */
    public record Address(String host, int port, String fingerprint) {
        public Address {
            port = port == 0 ? PORT : port;
            if (port < 0 || port > 65_535 || !host.matches("[\\w.:-]{1,255}")) {
                throw ApiException.invalid("give a host name or an IP address, and a port from 1 to 65535");
            }
        }
    }

    private record Refusal(String code, String title) {}

    public RicciClient(Identity identity, Address address) {
        this.address = address;
        tls = identity.context(address.fingerprint()::equals);
    }

    /** Learns the fingerprint of a ricci from a handshake. Nothing else is sent. */
    public static Address probe(Identity identity, Address where) throws IOException {
        try (var socket = (SSLSocket) identity.context(_ -> true).getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(where.host(), where.port()), (int) QUICK.toMillis());
            socket.setSoTimeout((int) READ.toMillis());
            socket.startHandshake();
            return new Address(where.host(), where.port(),
                    Identity.fingerprint((X509Certificate) socket.getSession().getPeerCertificates()[0]));
        } catch (IOException failed) {
            throw unreachable(where, failed);
        }
    }

    public static String encode(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /** Whether the ricci trusts this client. */
    public boolean enrolled() throws IOException {
        try {
            hello();
            return true;
        } catch (ApiException refused) {
            return false;
        }
    }

    public void enrol(String program, String secret) throws IOException {
        send("POST", "enrolment", Map.of("name", program + "@" + HostCertificate.hostName(), "secret", secret));
    }

    public ManagedNode.Greeting hello() throws IOException {
        return get("hello", ManagedNode.Greeting.class);
    }

    public NodeStatus.Poll poll(String tag) throws IOException {
        return call("GET", "status?patch=true&tag=" + encode(tag), new byte[0], NodeStatus.Poll.class, QUICK);
    }

    public NodeStatus status() throws IOException {
        return poll("").changed().getFirst();
    }

    public ConfigText config(String which) throws IOException {
        return get("config/" + encode(which), ConfigText.class);
    }

    public NodeConfiguration.Key key() throws IOException {
        return send("POST", "key/export", Map.of(), NodeConfiguration.Key.class);
    }

    /** Gives the node the cluster key, if there is one, and a cluster.conf. Nothing is activated. */
    public void install(NodeConfiguration.Key key, ConfigText config) throws IOException {
        if (!key.base64().isEmpty()) {
            send("PUT", "key", key);
        }
        send("PUT", "config/disk", config);
    }

    public Task start(Operation operation, String by) throws IOException {
        return send("POST", "tasks", new Task.Order(Tokens.random(16), operation, by), Task.class);
    }

    /** Waits for the end of a task. */
    public Task finish(Task started) throws IOException {
        var task = started;
        while (task.running()) {
            task = get("tasks/" + task.id(), Task.class);
        }
        return task;
    }

    public <T> T get(String path, Class<T> type) throws IOException {
        return call("GET", path, new byte[0], type, READ);
    }

    /** Reads something that another node can tell as well, so a node that has just failed is not waited for long. */
    public <T> T getQuickly(String path, Class<T> type) throws IOException {
        return call("GET", path, new byte[0], type, QUICK);
    }

    public void send(String method, String path, Object body) throws IOException {
        send(method, path, body, JsonNode.class);
    }

    public <T> T send(String method, String path, Object body, Class<T> type) throws IOException {
        return call(method, path, Json.bytes(body), type, WRITE);
    }

    private <T> T call(String method, String path, byte[] body, Class<T> type, Duration limit) throws IOException {
        var response = exchange(HttpRequest.newBuilder(base().resolve(path)).timeout(limit)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body)).build(), limit);
        if (response.statusCode() == 200) {
            return Json.read(response.body(), type);
        }
        var refusal = response.headers().allValues("Content-Type").contains("application/problem+json")
                ? Json.read(response.body(), Refusal.class) : new Refusal("invalid", "status " + response.statusCode());
        // The node refuses this program, which says nothing about the session of its user.
        throw new ApiException(List.of(401, 403).contains(response.statusCode()) ? 502 : response.statusCode(),
                refusal.code(), address.host() + ": " + refusal.title());
    }

    /** By address, because URI refuses some host names that resolve, such as those with an underscore. */
    private URI base() throws IOException {
        try {
            return new URI("https", null, InetAddress.getByName(address.host()).getHostAddress(), address.port(),
                    "/agent/v1/", null, null);
        } catch (URISyntaxException | UnknownHostException unknown) {
            throw unreachable(address, unknown);
        }
    }

    private HttpResponse<byte[]> exchange(HttpRequest request, Duration limit) throws IOException {
        var pending = client().sendAsync(request,
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), LARGEST_REPLY));
        try {
            return pending.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            // After a power cut, the pooled connection would look open for minutes.
            close();
            throw unreachable(address, Objects.requireNonNullElse(failed.getCause(), failed));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            pending.cancel(true);
        }
    }

    private static IOException unreachable(Address where, Throwable cause) {
        return new IOException("ricci on " + where.host() + ":" + where.port() + switch (cause) {
            case SSLHandshakeException refused -> ": " + refused.getMessage();
            case UnknownHostException _ -> ": unknown host; check the name";
            default -> " does not answer; check that it runs and that the port is open";
        }, cause);
    }

    private synchronized HttpClient client() {
        if (http == null) {
            http = HttpClient.newBuilder().sslContext(tls).proxy(HttpClient.Builder.NO_PROXY).connectTimeout(READ)
                    .executor(Thread::startVirtualThread).build();
        }
        return http;
    }

    /** Closes the connection once its requests have ended. A later call opens a new one. */
    @Override
    public synchronized void close() {
        if (http != null) {
            http.shutdown();
            http = null;
        }
    }
}
