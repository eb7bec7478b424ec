package org.quorate.conga.ricci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.quorate.cli.CommandLine;
import org.quorate.conga.cli.Command;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;

/** ricci_admin(8): decides which consoles may manage this node. */
public final class RicciAdmin {
    private static final String HELP = """
            Usage: ricci_admin [-r] enrol         print the fingerprint and a one-time code, valid for 10 minutes
                   ricci_admin [-r] trust FILE    trust the certificate in a PEM file
                   ricci_admin list               list the trusted clients
                   ricci_admin revoke CLIENT      withdraw a client, by name or fingerprint
                   ricci_admin fingerprint        print this node's fingerprint
              -r           read-only access
              -V           print the version
              -h, --help   print this text
            """;

    private RicciAdmin() {}

    public static void main(String[] arguments) {
        Command.main("ricci_admin", HELP, "r", arguments, RicciAdmin::run);
    }

    private static void run(CommandLine line) throws IOException {
        var paths = Paths.ofSystem();
        var clients = Ricci.clients(paths);
        String verb = Command.verb(line, Map.of("enrol", 0, "trust", 1, "list", 0, "revoke", 1, "fingerprint", 0));
        String fingerprint = Ricci.identity(paths).fingerprint();
        switch (verb) {
            case "enrol" ->
                System.out.println("Fingerprint: " + fingerprint + "\nCode: " + clients.newCode(line.has('r')));
            case "trust" -> {
                var file = Path.of(line.words().get(1));
                clients.trust(Identity.fingerprint(Identity.certificates(file).getFirst()),
                        file.getFileName().toString(), line.has('r'));
            }
            case "list" -> clients.all().forEach(one -> System.out.println(String.join(" ", one.fingerprint(),
                    one.readOnly() ? "read-only" : "full", one.since(), one.name())));
            case "revoke" -> revoke(clients, line.words().get(1));
            default -> System.out.println(fingerprint);
        }
    }

    private static void revoke(Clients clients, String which) throws IOException {
        var found = clients.all().stream().filter(one -> List.of(one.name(), one.fingerprint()).contains(which))
                .toList();
        if (found.isEmpty()) {
            throw ApiException.notFound("client " + which + "; 'ricci_admin list' shows them");
        }
        for (var client : found) {
            clients.revoke(client.fingerprint());
        }
    }
}
