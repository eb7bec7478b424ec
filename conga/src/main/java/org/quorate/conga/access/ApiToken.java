package org.quorate.conga.access;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.quorate.conga.http.Network;

/**
 * A credential for scripts. It may do what both its user's roles and its own allow.
 *
 * @param sources the addresses and networks, such as {@code 10.0.0.0/24}, that may use it; empty for all
 */
record ApiToken(String id, String name, String digest, long expiresMs, Map<String, Role> roles, List<String> sources,
        long usedMs, String usedFrom) {
    ApiToken {
        sources.forEach(Network::parse);
    }

    boolean admits(String address, long nowMs) {
        return nowMs < expiresMs && (sources.isEmpty() || sources.stream().map(Network::parse)
                .anyMatch(network -> network.contains(InetAddress.ofLiteral(address))));
    }

    ApiToken used(String address, long nowMs) {
        return new ApiToken(id, name, digest, expiresMs, roles, sources, nowMs, address);
    }
}
