package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.quorate.conga.http.Json;
import tools.jackson.databind.JsonNode;

/** A client of luci's API that keeps its cookie and CSRF token. */
final class ApiUser {
    static final String PASSWORD = "correct horse battery";

    private final HttpClient http;
    private final int port;
    private final ApiContract contract;
    private final Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));

    record Reply(int status, JsonNode json, HttpHeaders headers) {
        String code() {
            return json.path("code").asString();
        }

        JsonNode ok() {
            assertThat(status).as("%s", json).isEqualTo(200);
            return json;
        }
    }

    ApiUser(HttpClient http, int port, ApiContract contract) {
        this.contract = contract;
        this.http = http;
        this.port = port;
    }

    ApiUser with(String header, String value) {
        var copy = new ApiUser(http, port, contract);
        copy.headers.putAll(headers);
        copy.headers.put(header, value);
        return copy;
    }

    ApiUser logIn(String user) throws Exception {
        return logIn(Map.of("user", user, "password", PASSWORD));
    }

    ApiUser logIn(Map<String, ?> credentials) throws Exception {
        var reply = call("POST", "/session", credentials);
        reply.ok();
        String cookie = reply.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).startsWith("__Host-").contains("Secure", "HttpOnly", "SameSite=Strict");
        var known = with("Cookie", cookie.split(";")[0]);
        return known.with("X-CSRF-Token", known.get("/session").ok().get("csrf").asString());
    }

    Reply get(String path) throws Exception {
        return call("GET", path, "");
    }

    Reply call(String method, String path, Object body) throws Exception {
        var response = open(method, path, body);
        try (var in = response.body()) {
            boolean stream = response.headers().allValues("Content-Type").contains("text/event-stream");
            var json = Json.read(stream ? Json.bytes(Map.of()) : in.readAllBytes(), JsonNode.class);
            if (!stream) {
                contract.check(method, path, body, response.statusCode(), json);
            }
            return new Reply(response.statusCode(), json, response.headers());
        }
    }

    /** A string is sent as it is, anything else as JSON. */
    HttpResponse<InputStream> open(String method, String path, Object body) throws Exception {
        byte[] bytes = body instanceof String text ? text.getBytes(UTF_8) : Json.bytes(body);
        var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/api/v1" + path))
                .timeout(Duration.ofMinutes(1)).method(method, HttpRequest.BodyPublishers.ofByteArray(bytes));
        headers.forEach(request::header);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }
}
