package org.quorate.config.network;

import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/**
 * A node on the second link: {@code clusternode/altname}. Only the name has an effect.
 *
 * @param name  host name or address on the second network
 * @param port  if another than that of {@code altmulticast}
 * @param mcast if another address than that of {@code altmulticast}
 * @param ttl   if another than that of {@code altmulticast}
 */
public record AltName(String name, OptionalInt port, Optional<InetAddress> mcast, OptionalInt ttl) {
    public static AltName of(Section altname) {
        return new AltName(altname.requiredName(), altname.number("port", Range.PORT),
                altname.multicastAddress("mcast"), altname.number("ttl", Range.of(0, 255)));
    }
}
