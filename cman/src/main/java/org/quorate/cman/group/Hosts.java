package org.quorate.cman.group;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;
import org.quorate.config.host.LocalHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the nodes are looked for without multicast; follows cluster.conf, and names that get an address later. */
public final class Hosts {
    private static final Logger LOG = LoggerFactory.getLogger(Hosts.class);

    private final int port;
    private final LocalHost.Resolver resolver;
    private final Set<PhysicalAddress> addresses = ConcurrentHashMap.newKeySet();

    /** Knows this node's address alone. */
    public Hosts(InetAddress own, int port, LocalHost.Resolver resolver) {
        this.port = port;
        this.resolver = resolver;
        addresses.add(new IpAddress(own, port));
    }

    /** Where they are: changes when more is known. */
    Collection<PhysicalAddress> addresses() {
        return addresses;
    }

    /**
     * Looks up these names, too. What was found before stays: a name server may be away for a while.
     *
     * @return whether all have an address
     */
    public boolean lookUp(List<String> names) {
        boolean all = true;
        for (var name : names) {
            var found = resolver.addresses(name);
            all &= !found.isEmpty();
            for (var address : found) {
                if (addresses.add(new IpAddress(address, port))) {
                    LOG.info("{} resolves to {}", name, address.getHostAddress());
                }
            }
        }
        return all;
    }
}
