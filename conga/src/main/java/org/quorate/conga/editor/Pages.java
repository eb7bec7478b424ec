package org.quorate.conga.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.security.Tokens;

/** Serves the bundle that {@code conga/web} builds. Every path outside of /api and /assets is the one page. */
public final class Pages {
    private final Map<String, byte[]> compressed = new ConcurrentHashMap<>();

    /** Answers the request if it is for a page or an asset, and returns whether it was. */
    public boolean serve(Exchange call) throws IOException {
        String path = call.path();
        if (call.writes() || path.startsWith("/api/")) {
            return false;
        }
        if (path.matches("/assets/[\\w-]+\\.(js|css)")) {
            asset(call, path);
        } else {
            // The XML editor writes style elements.
            String nonce = Tokens.random(26);
            call.respondWith("Content-Security-Policy", WebServer.POLICY + " 'nonce-" + nonce + "'");
            call.send(200, "text/html; charset=utf-8",
                    new String(read("/index.html"), UTF_8).replace("{nonce}", nonce).getBytes(UTF_8));
        }
        return true;
    }

    private void asset(Exchange call, String path) throws IOException {
        boolean gzip = call.header("Accept-Encoding").contains("gzip");
        byte[] body = gzip ? compress(path) : read(path);
        if (gzip) {
            call.respondWith("Content-Encoding", "gzip");
        }
        call.respondWith("Vary", "Accept-Encoding");
        call.respondWith("Cache-Control", "max-age=31536000, immutable");
        call.send(200, (path.endsWith(".js") ? "text/javascript" : "text/css") + "; charset=utf-8", body);
    }

    private byte[] compress(String path) throws IOException {
        if (!compressed.containsKey(path)) {
            var bytes = new ByteArrayOutputStream();
            try (var out = new GZIPOutputStream(bytes)) {
                out.write(read(path));
            }
            compressed.put(path, bytes.toByteArray());
        }
        return compressed.get(path);
    }

    private static byte[] read(String path) throws IOException {
        try (var in = Pages.class.getResourceAsStream("/console" + path)) {
            if (in == null) {
                throw ApiException.notFound("file " + path);
            }
            return in.readAllBytes();
        }
    }
}
