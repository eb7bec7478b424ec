package org.quorate.conga.http;

import java.net.InetAddress;
import java.util.List;

/** The reverse proxies whose {@code X-Forwarded-For} is believed. */
public record TrustedProxies(List<Network> networks) {
    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    public TrustedProxies {
        networks = List.copyOf(networks);
    }

    boolean contains(InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }

    /** The client behind a peer. Each proxy appends its own peer, and the client can have written all before that. */
    InetAddress client(InetAddress peer, List<String> forwardedFor) {
        var client = peer;
        for (String hop : forwardedFor.reversed()) {
            if (!contains(client)) {
                break;
            }
            try {
                // Some proxies add the port.
                client = InetAddress.ofLiteral(hop.strip().replaceFirst("^([\\d.]+|\\[.*]):\\d+$", "$1"));
            } catch (IllegalArgumentException notAnAddress) {
                break;
            }
        }
        return client;
    }
}
