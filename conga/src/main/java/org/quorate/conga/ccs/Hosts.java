package org.quorate.conga.ccs;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.ricci.Ricci;
import org.quorate.conga.security.HostCertificate;
import org.quorate.conga.security.Identity;
import org.quorate.system.Paths;

/** The connections of ccs to ricci. A host's fingerprint is confirmed once, before any password is sent to it. */
final class Hosts implements Closeable {
    private final Paths paths;
    private final Path folder;
    private final Map<String, String> options;
    private final Map<String, RicciClient> connected = new HashMap<>();

    Hosts(Paths paths, Path folder, Map<String, String> options) {
        this.paths = paths;
        this.folder = folder;
        this.options = options;
    }

    RicciClient connect(String host) throws IOException {
        if (!connected.containsKey(host)) {
            var identity = Identity.open(folder.resolve("identity.pem"), List.of());
            var address = probe(identity, host);
            var client = new RicciClient(identity, address);
            if (!isOwnAgent(address)) {
                requireKnown(address);
                authenticate(host, client);
            } else if (!client.enrolled()) {
                Ricci.clients(paths).trust(identity.fingerprint(), "ccs@" + HostCertificate.hostName(), false);
            }
            connected.put(host, client);
        }
        return connected.get(host);
    }

    private RicciClient.Address probe(Identity identity, String host) {
        var names = new ArrayList<>(List.of(host));
        if (options.containsKey("usealt")) {
            new NodeConfiguration(paths).root().flatMap(root -> Document.named(root, "clusternodes/clusternode", host))
                    .flatMap(node -> node.child("altname")).flatMap(alt -> alt.attribute("name")).ifPresent(names::add);
        }
        for (String name : names) {
            try {
                return RicciClient.probe(identity, new RicciClient.Address(name, RicciClient.PORT, ""));
            } catch (IOException failed) {
                if (failed.getCause() instanceof UnknownHostException) {
                    throw Document.failure("Unable to resolve %s, does that host exist?", name).get();
                }
            }
        }
        throw Document.failure("Unable to connect to %s, make sure the ricci server is started.",
                String.join(" or ", names)).get();
    }

    /** Whoever can read the agent's private key is root on its node, and needs no password. */
    private boolean isOwnAgent(RicciClient.Address address) throws IOException {
        return Files.isReadable(Ricci.folder(paths))
                && Ricci.identity(paths).fingerprint().equals(address.fingerprint());
    }

    private void requireKnown(RicciClient.Address address) throws IOException {
        var file = folder.resolve("hosts").resolve(address.host() + ".json");
        var known = Json.load(file, String.class);
        if (known.isEmpty()) {
            String shown = "ricci on " + address.host() + " has the fingerprint " + address.fingerprint();
            var given = List.of(options.getOrDefault("fingerprint", "").split(","));
            if (!given.contains(address.fingerprint()) && !given.contains("any") && !(System.console() != null
                    && "yes".equals(System.console().readLine("%s. Trust it (yes/no)? ", shown)))) {
                throw ApiException.invalid(shown + "; if 'ricci_admin fingerprint' agrees, pass it with --fingerprint");
            }
            Json.store(file, address.fingerprint());
        } else if (!known.get().equals(address.fingerprint())) {
            throw ApiException.invalid(address.host() + " has another key; if it was reinstalled, remove " + file);
        }
    }

    private void authenticate(String host, RicciClient client) throws IOException {
        if (client.enrolled()) {
            return;
        }
        String password = Optional.ofNullable(options.get("password")).or(() -> Optional.ofNullable(System.console())
                .map(console -> console.readPassword("%s password: ", host)).map(String::new))
                .orElseThrow(Document.failure("Error: Not yet authenticated with %s (try -p option)", host));
        try {
            client.enrol("ccs", password);
        } catch (ApiException refused) {
            throw refused.code().equals("wrong-code")
                    ? ApiException.invalid("Unable to authenticate with ricci node, please check password.") : refused;
        }
    }

    @Override
    public void close() {
        connected.values().forEach(RicciClient::close);
    }
}
