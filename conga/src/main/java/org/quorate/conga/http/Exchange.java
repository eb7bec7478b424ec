package org.quorate.conga.http;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** One request and its response. The methods block, so each exchange has a virtual thread. */
public final class Exchange {
    private static final int SMALL_BODY_BYTES = 16 << 10;
    private static final int DOCUMENT_BYTES = 2 << 20;
    private static final int SKIPPED_BYTES = 64 << 20;
    private static final Duration BODY_LIMIT = Duration.ofSeconds(20);

    private final Request request;
    private final Response response;
    private final Map<String, String> parameters = new HashMap<>();
    private final String id;
    private final String address;
    private final InputStream body;
    private String user = "";
    private String authentication = "";
    private String detail = "";
    /** Whether the body has ended, or is not waited for. */
    private boolean bodyDone;

    Exchange(Request request, Response response, TrustedProxies proxies) {
        this.request = request;
        this.response = response;
        body = Content.Source.asInputStream(request);
        var peer = (InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress();
        var hops = request.getHeaders().getValuesList("X-Forwarded-For").stream()
                .flatMap(line -> Stream.of(line.split(",", -1))).toList();
        address = proxies.client(peer.getAddress(), hops).getHostAddress();
        id = header("X-Request-Id").matches("[\\w.-]{1,64}") ? header("X-Request-Id")
                : HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** The request's id in the response and the audit log: the client's own if it is usable. */
    public String id() {
        return id;
    }

    public String method() {
        return request.getMethod();
    }

    /** Whether the method is one that may change something. */
    public boolean writes() {
        return !method().equals("GET");
    }

    /** The path, still percent-encoded. */
    public String path() {
        return request.getHttpURI().getPath();
    }

    /** The host name that the client asked for. */
    public String host() {
        return Request.getServerName(request).toLowerCase(Locale.ROOT);
    }

    /** The client's IP address, also behind a trusted proxy. */
    public String address() {
        return address;
    }

    /** A request header, or an empty string. */
    public String header(String name) {
        return Objects.requireNonNullElse(request.getHeaders().get(name), "");
    }

    /** A cookie, or an empty string. */
    public String cookie(String name) {
        return Request.getCookies(request).stream().filter(cookie -> cookie.getName().equals(name))
                .map(HttpCookie::getValue).findFirst().orElse("");
    }

    /** A variable of the route's path or else of the query, or an empty string. */
    public String parameter(String name) {
        try {
            return parameters.containsKey(name) ? parameters.get(name)
                    : Objects.requireNonNullElse(Request.extractQueryParameters(request).getValue(name), "");
        } catch (RuntimeException malformed) {
            throw ApiException.invalid("the query must be percent-encoded UTF-8");
        }
    }

    void bind(Map<String, String> variables) {
        parameters.putAll(variables);
    }

    /** The client's certificate, if the server asked for one and got it. */
    public Optional<X509Certificate> certificate() {
        return Optional.ofNullable((EndPoint.SslSessionData) request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE))
                .map(EndPoint.SslSessionData::peerCertificates).flatMap(chain -> Stream.of(chain).findFirst());
    }

    /** The authenticated caller, or an empty string. */
    public String user() {
        return user;
    }

    /** How the caller was authenticated. */
    public String authentication() {
        return authentication;
    }

    public void authenticatedAs(String name, String how) {
        authentication = how;
        user = name;
    }

    /** The handler's description of the request, for the audit log. */
    public String detail() {
        return detail;
    }

    public void describe(String what) {
        detail = what;
    }

    /** Refuses a write that a page of another origin could have caused. */
    public void requireSameOrigin() {
        String origin = request.getHttpURI().getScheme() + "://" + request.getHttpURI().getAuthority();
        if (writes() && header("Sec-Fetch-Site").equals("same-origin")
                && !List.of("", origin).contains(header("Origin"))) {
            throw new ApiException(403, "cross-site", "the browser asked for another host than the header Host names;"
                    + " let the reverse proxy pass Host on unchanged");
        }
        if (writes() && !(List.of("", "same-origin").contains(header("Sec-Fetch-Site"))
                && List.of("", origin).contains(header("Origin"))
                && header("Content-Type").matches("application/json(;.*)?"))) {
            throw new ApiException(403, "cross-site", "send application/json, from the console's own pages");
        }
    }

    /** Reads a small JSON body. */
    public <T extends Record> T body(Class<T> type) throws IOException {
        return Json.request(read(SMALL_BODY_BYTES), type);
    }

    /** Reads a JSON body that may hold a whole cluster.conf. */
    public <T extends Record> T document(Class<T> type) throws IOException {
        return Json.request(read(DOCUMENT_BYTES), type);
    }

    private byte[] read(int limit) throws IOException {
        var bytes = new ByteArrayOutputStream();
        if (!copyBody(limit, bytes)) {
            throw bodyDone
                    ? new ApiException(408, "too-slow", "send the body within " + BODY_LIMIT.toSeconds() + " s")
                    : new ApiException(413, "too-large", "the body may have at most " + limit + " bytes");
        }
        return bytes.toByteArray();
    }

    /** Returns whether the body ended within the limits of size and time. */
    private boolean copyBody(int limit, OutputStream out) throws IOException {
        bodyDone = true;
        long deadline = System.nanoTime() + BODY_LIMIT.toNanos();
        int size = 0;
        var buffer = new byte[4096];
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
            out.write(buffer, 0, count);
            size += count;
            if (size > limit || System.nanoTime() - deadline > 0) {
                bodyDone = size <= limit;
                return false;
            }
        }
        return true;
    }

    /** Lets the response go out without waiting for the rest of the request. */
    void ignoreBody() {
        bodyDone = true;
    }

    public void respondWith(String header, String value) {
        response.getHeaders().put(header, value);
    }

    /** Sends the whole response. */
    public void send(int status, String type, byte[] content) throws IOException {
        skipBody();
        response.setStatus(status);
        respondWith("Content-Type", type);
        Content.Sink.write(response, true, ByteBuffer.wrap(content));
    }

    /** Begins a response of unknown length. Closing the stream ends it. */
    public OutputStream download(String type) {
        respondWith("Content-Type", type);
        return new BufferedOutputStream(Content.Sink.asOutputStream(response));
    }

    /** An unread body makes Jetty reset the stream, and the client may then miss the response. */
    private void skipBody() throws IOException {
        if (!bodyDone) {
            copyBody(SKIPPED_BYTES, OutputStream.nullOutputStream());
        }
    }

    /** Sends a part of an event stream. It fails when the client reads nothing for the idle timeout. */
    void stream(byte[] events) throws IOException {
        Content.Sink.write(response, false, ByteBuffer.wrap(events));
    }

    boolean answered() {
        return response.isCommitted();
    }
}
