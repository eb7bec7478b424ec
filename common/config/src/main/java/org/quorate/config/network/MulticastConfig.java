package org.quorate.config.network;

import java.net.InetAddress;
import java.util.Optional;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/**
 * Where the messages of one ring go.
 *
 * @param address as written; {@code CmanConfig#groupAddress} tells what follows where it is absent
 * @param port    on which is received; sent is from the port below
 * @param ttl     hops, 0 to 255
 */
public record MulticastConfig(Optional<InetAddress> address, int port, int ttl) {
    /** cmand's TCP port is so much above its UDP port. */
    public static final int TCP_ABOVE = 100;

    /** Ring 0 ({@code port} of {@code cman} wins) or ring 1 ({@code altmulticast}, whose defaults are ring 0's). */
    public static MulticastConfig of(Section multicast, int port, int ttl) {
        return new MulticastConfig(multicast.multicastAddress("addr"), multicast.number("port", port, Range.PORT),
                multicast.number("ttl", ttl, Range.of(0, 255)));
    }

    public MulticastConfig withAddress(Optional<InetAddress> other) {
        return new MulticastConfig(other, port, ttl);
    }

    public MulticastConfig withPort(int other) {
        return new MulticastConfig(address, other, ttl);
    }
}
