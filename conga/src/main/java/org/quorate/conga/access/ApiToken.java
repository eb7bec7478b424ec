package org.quorate.conga.access;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.conga.http.ApiException;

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

    private record Network(byte[] address, int bits) {
        static Network parse(String text) {
            try {
                var parts = text.split("/", 2);
                var address = InetAddress.ofLiteral(parts[0]).getAddress();
                int bits = parts.length == 1 ? 8 * address.length : Integer.parseInt(parts[1]);
                return new Network(address, Objects.checkIndex(bits, 8 * address.length + 1));
            } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
                throw ApiException.invalid(text + " is not an IP address or a network such as 10.0.0.0/24");
            }
        }

        boolean contains(byte[] other) {
            return other.length == address.length
                    && new BigInteger(1, other).xor(new BigInteger(1, address)).bitLength() <= 8 * other.length - bits;
        }
    }

    boolean admits(String address, long nowMs) {
        return nowMs < expiresMs && (sources.isEmpty() || sources.stream().map(Network::parse)
                .anyMatch(network -> network.contains(InetAddress.ofLiteral(address).getAddress())));
    }

    ApiToken used(String address, long nowMs) {
        return new ApiToken(id, name, digest, expiresMs, roles, sources, nowMs, address);
    }
}
