package org.quorate.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkResolver;
import org.quorate.daemon.ConfigInForce;
import org.quorate.dlm.peer.Peers;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives {@link Peers} the second link of the active cluster.conf, at the start and after each update. */
final class SecondLinkSource implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SecondLinkSource.class);

    private final ConfigInForce source;
    private final ClusterConfig first;
    private volatile Optional<LinkResolver> resolver = Optional.empty();

    SecondLinkSource(Paths paths, ClusterConfig first) {
        source = new ConfigInForce(paths, "dlmd", LOG::info);
        this.first = first;
    }

    /** The token timeout stays that of the start, as for all else in dlmd. */
    void begin(Peers peers) {
        var begun = new LinkResolver(addresses -> peers.use(addresses, first.totem().token()));
        begun.begin(first);
        resolver = Optional.of(begun);
    }

    /** cmand runs with this version. Returns at once. */
    void activeIs(int version) {
        if (version != first.version()) {
            changed();
        }
    }

    /** Another cluster.conf is active. Returns at once. */
    void changed() {
        Thread.ofVirtual().name("configuration").start(this::read);
    }

    /** One at a time, so that an older one cannot come last. */
    private synchronized void read() {
        try {
            var config = source.read();
            resolver.ifPresent(begun -> begun.follow(config));
        } catch (IOException useless) {
            LOG.warn("cannot read the new cluster.conf, so the second link stays as it is: {}", useless.getMessage());
        }
    }

    @Override
    public void close() {
        resolver.ifPresent(LinkResolver::close);
    }
}
