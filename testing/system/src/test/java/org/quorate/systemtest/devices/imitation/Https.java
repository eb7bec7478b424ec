package org.quorate.systemtest.devices.imitation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.quorate.demo.site.Output;

/** The web server of a device, with a self-signed certificate as devices have when they are delivered. */
final class Https {
    /** A status and a body. The body is JSON with single quotes in place of double ones, and may be empty. */
    record Reply(int status, String json) {}

    /** The API that the server offers. */
    interface Api {
        Reply answer(HttpExchange request) throws IOException;
    }

    private Https() {}

    static void serve(Device device, Path folder, Api api) throws IOException {
        var server = HttpsServer.create(new InetSocketAddress(device.address(), 443), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(selfSigned(device.address(), folder)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", request -> {
            try (request) {
                Reply reply = api.answer(request);
                byte[] body = reply.json().replace('\'', '"').getBytes(UTF_8);
                request.getResponseHeaders().set("Content-Type", "application/json");
                request.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
                request.getResponseBody().write(body);
            }
        });
        server.start();
    }

    /** Whether the request has the device's user and password, by HTTP's basic authentication. */
    static boolean hasPassword(HttpExchange request, Device device) {
        return ("Basic " + Base64.getEncoder().encodeToString((Device.USER + ":" + device.password()).getBytes(UTF_8)))
                .equals(request.getRequestHeaders().getFirst("Authorization"));
    }

    private static SSLContext selfSigned(String address, Path folder) throws IOException {
        Output.of(Duration.ofSeconds(60), List.of("sh", "-ec", """
                cd "$0"
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=device \
                    -addext subjectAltName=IP:$1 -keyout key.pem -out certificate.pem
                openssl pkcs12 -export -inkey key.pem -in certificate.pem -passout pass:device -out keys.p12
                """, folder.toString(), address)).text();
        try {
            char[] password = "device".toCharArray();
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(KeyStore.getInstance(folder.resolve("keys.p12").toFile(), password), password);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the certificate in " + folder, e);
        }
    }
}
