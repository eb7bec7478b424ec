package org.quorate.conga.ricci;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.conga.cli.Program;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Clients;
import org.quorate.conga.security.Identity;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** ricci_admin(8). */
@Command(name = "ricci_admin", description = "Decides which consoles may manage this node.")
public final class RicciAdmin {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final Paths paths = Paths.ofSystem();

    @Option(names = "-r", scope = ScopeType.INHERIT, description = "With enrol and trust: give read-only access.")
    private boolean readOnly;

    private RicciAdmin() {}

    public static void main(String[] arguments) {
        Program.main(new RicciAdmin(), arguments);
    }

    @Command(name = "enrol", description = "Print the fingerprint and a one-time code, valid for 10 minutes.")
    void enrol() throws IOException, InterruptedException {
        System.out.println("Fingerprint: " + Ricci.identity(paths).fingerprint());
        System.out.println("Code: " + clients().newCode(readOnly));
        startRicci();
    }

    @Command(name = "trust", description = "Trust the certificate in a PEM file.")
    void trust(@Parameters(paramLabel = "FILE") Path file) throws IOException, InterruptedException {
        clients().trust(Identity.fingerprint(Identity.certificates(file).getFirst()), file.getFileName().toString(),
                readOnly);
        startRicci();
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

    /** The client is of no use without ricci, which cman starts only once a client is trusted. */
    private void startRicci() throws IOException, InterruptedException {
        if (!paths.at("etc").equals(Path.of("/etc"))) {
            return;
        }
        var start = new ProcessBuilder("sh", "-c", ". /usr/lib/quorate/quorate-functions; start_ricci_now", "cman")
                .redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT);
        if (ChildProcess.start(start).await(START_LIMIT).orElse(1) != 0) {
            throw new IOException("that is done, but ricci has not started; see /var/log/cluster/ricci.log");
        }
    }

    private Clients clients() throws IOException {
        // Creates the private folder, or fails for a user who cannot read it.
        Ricci.identity(paths);
        return Ricci.clients(paths);
    }
}
