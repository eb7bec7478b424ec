package org.quorate.conga.luci;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.cli.Command;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;

/** luci_admin(8): sets up the console from a shell. */
public final class LuciAdmin {
    private static final String HELP = """
            Usage: luci_admin init          print a one-time password that creates or resets an administrator
                   luci_admin certificate   print the certificate that luci presents to ricci
                   luci_admin connect CLUSTER NODE HOST FINGERPRINT
                                            register a node's ricci; luci uses it from its next start
              -V           print the version
              -h, --help   print this text
            """;

    private LuciAdmin() {}

    public static void main(String[] arguments) {
        Command.main("luci_admin", HELP, "", arguments, LuciAdmin::run);
    }

    private static void run(CommandLine line) throws IOException {
        String verb = Command.verb(line, Map.of("init", 0, "certificate", 0, "connect", 4));
        var folder = Luci.folder(Paths.ofSystem());
        var identity = Luci.identity(folder);
        switch (verb) {
            case "init" -> {
                if (Files.exists(folder.resolve("server.pem"))) {
                    System.out.println("Fingerprint: "
                            + Identity.open(folder.resolve("server.pem"), List.of()).fingerprint());
                }
                System.out.println("One-time password: " + new Accounts(folder).newSetupToken());
            }
            case "certificate" -> System.out.print(identity.certificatePem());
            default -> {
                String node = line.words().get(2);
                var agent = new RicciClient.Address(line.words().get(3), 0, ApiException.require(line.words().get(4),
                        "[0-9a-f]{64}", "give the fingerprint that 'ricci_admin fingerprint' prints"));
                Registration.load(folder, line.words().get(1)).with(node, Optional.of(agent)).store(folder);
            }
        }
    }
}
