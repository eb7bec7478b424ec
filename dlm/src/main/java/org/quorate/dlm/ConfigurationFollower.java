package org.quorate.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkResolver;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Logs;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.peer.Peers;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies what an update can change in dlmd: logging, the second link, the token timeout and the use of GFS2. */
final class ConfigurationFollower implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationFollower.class);

    private final ConfigInForce source;
    private final ClusterConfig first;
    private volatile Optional<LinkResolver> resolver = Optional.empty();
    private volatile Consumer<Duration> useToken = _ -> { };
    private volatile Consumer<ClusterConfig> kernel = _ -> { };

    ConfigurationFollower(Paths paths, ClusterConfig first) {
        source = new ConfigInForce(paths, "dlmd", LOG::info);
        this.first = first;
    }

    void begin(Peers peers, Consumer<LockEvent> core, Consumer<ClusterConfig> toKernel) {
        kernel = toKernel;
        kernel.accept(first);
        useToken = token -> {
            peers.useToken(token);
            core.accept(new LockEvent.RoundChanged(Tuning.of(token).round()));
        };
        peers.useToken(first.totem().token());
        var begun = new LinkResolver(peers::use);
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
            Logs.use(config.logging().of("dlm_controld"));
            useToken.accept(config.totem().token());
            resolver.ifPresent(begun -> begun.follow(config));
            kernel.accept(config);
        } catch (IOException useless) {
            LOG.warn("cannot read the new cluster.conf, so dlmd keeps its settings: {}", useless.getMessage());
        }
    }

    @Override
    public void close() {
        resolver.ifPresent(LinkResolver::close);
    }
}
