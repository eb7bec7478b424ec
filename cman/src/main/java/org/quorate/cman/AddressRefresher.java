package org.quorate.cman;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.cman.group.Hosts;
import org.quorate.config.ClusterConfig;
import org.quorate.config.network.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the addresses of all nodes up to date, where heartbeats go to each of them ({@code transport="udpu"}). */
final class AddressRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(AddressRefresher.class);
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final Hosts hosts;
    /** The configuration to look up next; null while there is none. */
    private final AtomicReference<ClusterConfig> next = new AtomicReference<>();

    private AddressRefresher(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Looks up the nodes of a first configuration before it returns, those without an address later again. */
    static AddressRefresher begin(Hosts hosts, ClusterConfig first) {
        var lookUps = new AddressRefresher(hosts);
        lookUps.follow(first);
        return lookUps;
    }

    /** Looks up the nodes of another configuration. */
    void follow(ClusterConfig config) {
        if (config.cman().transport() != Transport.UDPU) {
            return;
        }
        next.set(config);
        if (!hosts.lookUp(Network.names(config))) {
            LOG.warn("some node names in cluster.conf do not resolve; retrying every {} s",
                    AGAIN.toSeconds());
            Thread.ofVirtual().name("look-up").start(() -> again(config));
        }
    }

    private void again(ClusterConfig config) {
        try {
            do {
                Thread.sleep(AGAIN);
            } while (next.get() == config && !hosts.lookUp(Network.names(config)));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
