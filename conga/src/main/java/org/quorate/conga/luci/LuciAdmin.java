package org.quorate.conga.luci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.cli.Program;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.host.Pam;
import org.quorate.conga.host.PasswordChecker;
import org.quorate.conga.host.ServiceUser;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** luci_admin(8). */
@Command(name = "luci_admin", description = "Sets up the web console from a shell.")
public final class LuciAdmin {
    private LuciAdmin() {}

    public static void main(String[] arguments) {
        Program.main(new LuciAdmin(), arguments);
    }

    @Command(name = "init", description = "Print a one-time password that creates or resets an administrator.")
    void init() throws IOException {
        var folder = openFolder();
        if (Files.exists(folder.resolve("server.pem"))) {
            System.out.println("Fingerprint: " + Identity.open(folder.resolve("server.pem"), List.of()).fingerprint());
        }
        System.out.println("On the console's log-in page, follow \"Use a one-time password\", which leads to /setup.");
        System.out.println("One-time password: " + new Accounts(folder).newSetupToken());
    }

    @Command(name = "certificate", description = "Print the certificate that luci presents to ricci.")
    void certificate() throws IOException {
        System.out.print(Luci.identity(openFolder()).certificatePem());
    }

    @Command(name = "connect", description = "Register a node's ricci; luci uses it from its next start.")
    void connect(@Parameters(paramLabel = "CLUSTER") String cluster, @Parameters(paramLabel = "NODE") String node,
            @Parameters(paramLabel = "HOST") String host, @Parameters(paramLabel = "FINGERPRINT") String fingerprint)
            throws IOException {
        var agent = new RicciClient.Address(host, 0, ApiException.require(fingerprint, "[0-9a-f]{64}",
                "give the fingerprint that 'ricci_admin fingerprint' prints"));
        var folder = openFolder();
        Registration.load(folder, cluster).with(node, Optional.of(agent)).store(folder);
    }

    /** For luci, which is not root. */
    @Command(name = "check-password", hidden = true)
    int checkPassword() throws IOException {
        return PasswordChecker.check(new Pam("luci"), System.in);
    }

    /** Switches to luci's user, so that luci can read what is written. */
    private static Path openFolder() throws IOException {
        var folder = Luci.folder(Paths.ofSystem());
        var user = ServiceUser.find("luci", Paths.ofSystem());
        if (user.isPresent()) {
            user.get().takeOver(folder);
            user.get().become();
        }
        Luci.identity(folder);
        return folder;
    }
}
