package org.quorate.config.network;

import java.net.InetAddress;
import java.util.Optional;
import org.quorate.config.xml.Section;

/**
 * Where one node sends and hears heartbeats, in the form of RHEL 4: {@code clusternode/multicast}.
 *
 * @param address          of the cluster; the same on every node
 * @param networkInterface the interface on which this node joins it; it need not be the one its name resolves to
 */
public record NodeMulticast(Optional<InetAddress> address, Optional<String> networkInterface) {
    public static NodeMulticast of(Section multicast) {
        multicast.warning("legacy", "multicast inside clusternode is RHEL 4 syntax",
                "move the address to cman/multicast; the interface is used for heartbeats");
        return new NodeMulticast(multicast.multicastAddress("addr"), multicast.text("interface"));
    }
}
