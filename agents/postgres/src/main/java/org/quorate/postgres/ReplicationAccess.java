package org.quorate.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.core.Logins;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Password;
import org.quorate.postgres.host.NodeAddresses;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.postgres.server.LocalServer;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Applies {@link Logins} to libpq's password file and to the local server. */
final class ReplicationAccess {
    /** An address stays admitted this long, so that a reboot or the move of a service address changes nothing. */
    private static final Duration RETENTION = Duration.ofMinutes(15);

    private final Resource resource;
    private final LocalServer server;
    private final NodeAddresses addresses = new NodeAddresses();
    /** When each admitted network was last a node's. */
    private final SortedMap<String, Moment> seen = new TreeMap<>();
    /** Empty until the agent has sent them. */
    private Map<Password, String> passwords = Map.of();
    /** This node's addresses at the last check. */
    private List<String> own = List.of();

    /** As of the current call. */
    private SharedSettings shared = SharedSettings.NONE;

    ReplicationAccess(Resource resource, LocalServer server) {
        this.resource = resource;
        this.server = server;
    }

    void begin(AgentLink.Request request) {
        passwords = request.passwords().isEmpty() ? passwords : request.passwords();
        shared = request.shared();
        own = request.call().isCheck() ? List.of() : own;
    }

    /** The attribute that this node should have. */
    ClusterView.Value attribute(ClusterView view) throws IOException {
        own = own.isEmpty() ? addresses.own() : own;
        return new Logins(view).own(server.acceptedPassword(), own);
    }

    void apply(ClusterView view) throws IOException {
        var logins = new Logins(view);
        var now = Clock.MONOTONIC.now();
        Stream.concat(logins.addresses().stream(), addresses.named(view.nodes()).stream())
                .flatMap(address -> NodeAddresses.network(address).stream()).forEach(network -> seen.put(network, now));
        seen.values().removeIf(last -> last.plus(RETENTION).isBefore(now));
        server.apply(List.copyOf(seen.keySet()), shared);
        if (passwords.isEmpty()) {
            return;
        }
        server.wantPassword(passwords.get(Password.CURRENT));
        String text = view.nodes().stream().map(node -> node.replace(":", "\\:") + ":*:*:" + Resource.ROLE + ":"
                + passwords.get(logins.acceptedBy(node)) + "\n").collect(Collectors.joining());
        if (!text.equals(TextFiles.read(resource.passwordFile()))) {
            TextFiles.write(resource.passwordFile(), text);
        }
    }
}
