package org.quorate.conga.editor;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.quorate.conga.cli.PortNumber;
import org.quorate.conga.cli.Program;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Json;
import org.quorate.conga.http.Router;
import org.quorate.conga.http.WebServer;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Tokens;
import org.quorate.daemon.Signals;
import org.quorate.system.Paths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * system-config-cluster(8): the console's configuration pages for one file, on loopback.
 *
 * <p>The page trades the one-time address for a bearer token. A cookie would also go to other ports of this machine.
 */
public final class SystemConfigCluster implements Closeable {
    private final Router<Permission> router = new Router<>();
    private final Pages pages = new Pages();
    private final String bearer = Tokens.secret();
    private final CountDownLatch quit = new CountDownLatch(1);
    private final String user = System.getProperty("user.name");
    private final ManagementApi management;
    private final WebServer server;
    /** The secret of the one address that works now. */
    private String ticket = Tokens.secret();

    private record Ticket(String token) {}

    SystemConfigCluster(Paths paths, Path file, int port) throws IOException {
        var target = new FileTarget(file, new NodeAgents(paths), new Draft(Optional.empty(), new SecretMask()));
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file; name a cluster.conf");
        }
        target.current();
        var cluster = new NodeConfiguration(paths);
        new DraftApi(router, _ -> target);
        PredictionApi.forFile(router, target, paths);
        router.add("GET", "/api/v1/about", Permission.PUBLIC, _ -> Map.of("mode", "file"));
        router.add("POST", "/api/v1/session", Permission.PUBLIC, this::redeem);
        router.add("GET", "/api/v1/session", Permission.SELF, _ -> Map.of("user", user, "file", file.toString(),
                "member", cluster.served(), "permissions", Map.of("*", Permission.values())));
        router.action("DELETE", "/api/v1/session", Permission.SELF, call -> {
            call.send(200, "application/json", Json.bytes(Map.of()));
            quit.countDown();
        });
        router.add("POST", "/api/v1/send/preview", Permission.APPLY, _ -> {
            var texts = List.of(target.current(), cluster.read("active"));
            var described = texts.stream().flatMap(text -> target.secretParameters(text).stream()).toList();
            return cluster.preview(texts.getFirst()).filtered(new SecretMask().with(described).truncator(texts));
        });
        router.add("POST", "/api/v1/send", Permission.APPLY,
                _ -> cluster.activate(new NodeConfiguration.Update(target.current().text(), user, "", false)));
        management = new ManagementApi(router, paths);
        try {
            server = new WebServer(new InetSocketAddress("127.0.0.1", port), this::handle).start();
        } catch (IOException failed) {
            management.close();
            throw failed;
        }
    }

    public static void main(String[] arguments) {
        Program.main(new Invocation(), arguments);
    }

    @Command(name = "system-config-cluster", separator = " ", description = "Edits a cluster.conf in your browser.")
    private static final class Invocation implements Callable<Integer> {
        @Option(names = "-n", description = "Only print the address; do not start a browser.")
        boolean printOnly;

        @Option(names = "-p", paramLabel = "port", converter = PortNumber.class,
                description = "Listen on this port of 127.0.0.1, not on a free one.")
        int port;

        @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file (/etc/cluster/cluster.conf).")
        Path file = Paths.ofSystem().clusterConf();

        @Override
        public Integer call() throws IOException, InterruptedException {
            try (var editor = new SystemConfigCluster(Paths.ofSystem(), file.toAbsolutePath(), port)) {
                Stream.of("INT", "TERM", "HUP").forEach(signal -> Signals.on(signal, editor.quit::countDown));
                System.out.println("Editing " + file + ". This address works once; Ctrl-C quits.");
                System.out.println(editor.address());
                if (!printOnly) {
                    openBrowser(editor.address());
                }
                editor.quit.await();
            }
            return 0;
        }
    }

    /** Through a private file, because every user can read a command line. */
    private static void openBrowser(String address) throws IOException {
        var page = Files.createTempFile("system-config-cluster", ".html");
        page.toFile().deleteOnExit();
        Files.writeString(page, "<meta http-equiv=\"refresh\" content=\"0;url=" + address + "\">");
        try {
            new ProcessBuilder("xdg-open", page.toString()).inheritIO().start();
        } catch (IOException absent) {
            System.out.println("xdg-open is not installed; open the address yourself.");
        }
    }

    synchronized String address() {
        return "http://127.0.0.1:" + server.port() + "/#" + ticket;
    }

    private Object redeem(Exchange call) throws IOException {
        replaceTicket(call.body(Ticket.class).token());
        System.out.println("If you close the page, this address opens your draft again:");
        System.out.println(address());
        return Map.of("bearer", bearer);
    }

    private synchronized void replaceTicket(String given) {
        if (!Tokens.matches(given, ticket)) {
            throw notAdmitted();
        }
        ticket = Tokens.secret();
    }

    private Object handle(Exchange call) throws IOException, InterruptedException {
        ApiException.require(call.host(), "127\\.0\\.0\\.1|localhost", "use the address that was printed");
        if (pages.serve(call)) {
            return Map.of();
        }
        var route = router.match(call);
        call.requireSameOrigin();
        if (route.access() != Permission.PUBLIC && !Tokens.matches(call.header("Authorization"), "Bearer " + bearer)) {
            throw notAdmitted();
        }
        call.authenticatedAs(user, "token");
        return route.endpoint().handle(call);
    }

    private static ApiException notAdmitted() {
        return new ApiException(401, "login", "an address works only once; open the last one in the terminal");
    }

    @Override
    public void close() throws IOException {
        server.close();
        management.close();
    }
}
