package org.quorate.conga.editor;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.cli.CommandLine;
import org.quorate.conga.cli.Command;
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
import org.quorate.system.Paths;

/**
 * system-config-cluster(8): the console's configuration pages for one file, on loopback.
 *
 * <p>The page trades the one-time address for a bearer token. A cookie would also go to other ports of this machine.
 */
public final class SystemConfigCluster implements Closeable {
    private static final String HELP = """
            Usage: system-config-cluster [options] [FILE]
            Edits FILE (/etc/cluster/cluster.conf) in your browser.
              -n           only print the address; do not start a browser
              -p port      listen on this port of 127.0.0.1, not on a free one
              -V           print the version
              -h, --help   print this text
            """;

    private final Router<Permission> router = new Router<>();
    private final Pages pages = new Pages();
    private final String ticket = Tokens.secret();
    private final AtomicBoolean ticketUsed = new AtomicBoolean();
    private final String bearer = Tokens.secret();
    private final CountDownLatch quit = new CountDownLatch(1);
    private final String user = System.getProperty("user.name");
    private final WebServer server;

    private record Ticket(String token) {}

    SystemConfigCluster(Paths paths, Path file, int port) throws IOException {
        var target = new FileTarget(file, new NodeAgents(paths), new Draft(Optional.empty()));
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file; name a cluster.conf");
        }
        target.current();
        var cluster = new NodeConfiguration(paths);
        new DraftApi(router, new SecretMask(), _ -> target);
        router.add("GET", "/api/v1/about", Permission.PUBLIC, _ -> Map.of("mode", "file"));
        router.add("POST", "/api/v1/session", Permission.PUBLIC, this::redeem);
        router.add("GET", "/api/v1/session", Permission.SELF, _ -> Map.of("user", user, "file", file.toString(),
                "member", cluster.served(), "permissions", Map.of("*", Permission.values())));
        router.action("DELETE", "/api/v1/session", Permission.SELF, call -> {
            call.send(200, "application/json", Json.bytes(Map.of()));
            quit.countDown();
        });
        router.add("POST", "/api/v1/send/preview", Permission.APPLY, _ -> cluster.preview(target.current())
                .filtered(SecretMask.scrubber(List.of(target.current(), cluster.read("active")))));
        router.add("POST", "/api/v1/send", Permission.APPLY,
                _ -> cluster.activate(new NodeConfiguration.Update(target.current().text(), user, "", false)));
        server = new WebServer(new InetSocketAddress("127.0.0.1", port), this::handle).start();
    }

    public static void main(String[] arguments) {
        Command.main("system-config-cluster", HELP, "np:", arguments, SystemConfigCluster::run);
    }

    private static void run(CommandLine line) throws IOException, InterruptedException {
        String port = line.value('p').orElse("0");
        if (line.words().size() > 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw Command.usage("give at most one file, and a port from 1 to 65535");
        }
        var paths = Paths.ofSystem();
        var file = line.words().stream().findFirst().map(Path::of).orElse(paths.clusterConf()).toAbsolutePath();
        try (var editor = new SystemConfigCluster(paths, file, Integer.parseInt(port))) {
            System.out.println("Editing " + file + ". This address works once; Ctrl-C quits.\n" + editor.address());
            if (!line.has('n')) {
                openBrowser(editor.address());
            }
            editor.quit.await();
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

    String address() {
        return "http://127.0.0.1:" + server.port() + "/#" + ticket;
    }

    private Object redeem(Exchange call) throws IOException {
        if (!Tokens.matches(call.body(Ticket.class).token(), ticket) || ticketUsed.getAndSet(true)) {
            throw notAdmitted();
        }
        return Map.of("bearer", bearer);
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
        call.authenticatedAs(user);
        return route.endpoint().handle(call);
    }

    private static ApiException notAdmitted() {
        return new ApiException(401, "login", "the address works only once; start system-config-cluster again");
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
