package org.quorate.conga.ricci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.conga.cli.Program;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** ricci_admin(8). */
@Command(name = "ricci_admin", description = "Decides which consoles may manage this node.")
public final class RicciAdmin {
    private final Paths paths = Paths.ofSystem();

    @Option(names = "-r", scope = ScopeType.INHERIT, description = "With enrol and trust: give read-only access.")
    private boolean readOnly;

    private RicciAdmin() {}

    public static void main(String[] arguments) {
        Program.main(new RicciAdmin(), arguments);
    }

    @Command(name = "enrol", description = "Print the fingerprint and a one-time code, valid for 10 minutes.")
    void enrol() throws IOException {
        System.out.println("Fingerprint: " + Ricci.identity(paths).fingerprint());
        System.out.println("Code: " + clients().newCode(readOnly));
    }

    @Command(name = "trust", description = "Trust the certificate in a PEM file.")
    void trust(@Parameters(paramLabel = "FILE") Path file) throws IOException {
        clients().trust(Identity.fingerprint(Identity.certificates(file).getFirst()), file.getFileName().toString(),
                readOnly);
    }

    @Command(name = "list", description = "List the trusted clients.")
    void list() throws IOException {
        clients().all().forEach(one -> System.out.println(
                String.join(" ", one.fingerprint(), one.readOnly() ? "read-only" : "full", one.since(), one.name())));
    }

    @Command(name = "revoke", description = "Withdraw a client, by name or fingerprint.")
    void revoke(@Parameters(paramLabel = "CLIENT") String which) throws IOException {
        var clients = clients();
        var found = clients.all().stream().filter(one -> List.of(one.name(), one.fingerprint()).contains(which))
                .toList();
        if (found.isEmpty()) {
            throw ApiException.notFound("client " + which + "; 'ricci_admin list' shows them");
        }
        for (var client : found) {
            clients.revoke(client.fingerprint());
        }
    }

    @Command(name = "fingerprint", description = "Print this node's fingerprint.")
    void fingerprint() throws IOException {
        System.out.println(Ricci.identity(paths).fingerprint());
    }

    private Clients clients() throws IOException {
        // Creates the private folder, or fails for a user who cannot read it.
        Ricci.identity(paths);
        return Ricci.clients(paths);
    }
}
