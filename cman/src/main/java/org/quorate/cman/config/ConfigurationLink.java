package org.quorate.cman.config;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the configuration in force on this node; while ccsd is away, the last one goes on. */
public final class ConfigurationLink implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationLink.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Paths paths;
    private final Listener listener;
    private final Thread thread;
    private volatile CcsClient client;
    private ClusterConfig present;

    /** What is done about another configuration. */
    public interface Listener {
        /**
         * This one is in force now.
         *
         * @param replaced whether in place of another of the same version
         */
        void changed(ClusterConfig config, boolean replaced);
    }

    private ConfigurationLink(Paths paths, ClusterConfig present, Listener listener) {
        this.paths = paths;
        this.present = present;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("ccsd-link").unstarted(this::follow);
    }

    /**
     * What this node is to join the cluster with. A busy ccsd is asked again.
     *
     * @throws IOException when ccsd is not running, or gives something unusable
     */
    public static ClusterConfig toJoin(Paths paths) throws IOException {
        while (true) {
            try (var once = CcsClient.connect(paths, "cmand")) {
                return config(once.documentToJoin());
            } catch (IOException failed) {
                if (!(failed instanceof SocketTimeoutException || failed.getCause() instanceof TimeoutException)) {
                    throw failed;
                }
                LOG.warn("waiting for the configuration: {}", failed.getMessage());
            }
        }
    }

    /** Calls {@code listener} with every configuration that is in force after this one, on threads of its own. */
    public static ConfigurationLink follow(Paths paths, ClusterConfig first, Listener listener) {
        var link = new ConfigurationLink(paths, first, listener);
        link.thread.start();
        return link;
    }

    /**
     * All are to use this version, which somebody may have put on this node's disk ({@code cman_tool version -r N}).
     * A file of any other version there is nobody's business yet.
     */
    public void reload(int version) {
        Thread.ofVirtual().name("reload").start(() -> {
            try (var once = CcsClient.connect(paths, "cmand")) {
                try {
                    once.reload(version);
                } catch (RefusedException notHere) {
                    // Before this node is a member its ccsd learns of newer versions only when it is asked so.
                    LOG.debug("version {}: {}", version, notHere.getMessage());
                    once.documentToJoin();
                }
                take(once);
            } catch (IOException useless) {
                LOG.warn("cannot activate the cluster.conf on disk: {}", useless.getMessage());
            }
        });
    }

    private void follow() {
        try {
            while (true) {
                var ended = new Semaphore(0);
                try (var connected = CcsClient.subscribe(paths, "cmand", version -> fetch(), ended::release)) {
                    client = connected;
                    take(connected);
                    ended.acquire();
                    LOG.warn("lost the connection to ccsd; keeping the current configuration");
                } catch (IOException away) {
                    LOG.debug("ccsd does not answer: {}", away.getMessage());
                }
                Thread.sleep(RETRY);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** The client's own thread calls, which must not wait for an answer that it would have to read itself. */
    private void fetch() {
        Thread.ofVirtual().name("fetch-configuration").start(() -> {
            try (var once = CcsClient.connect(paths, "cmand")) {
                take(once);
            } catch (IOException useless) {
                LOG.warn("cannot read the new configuration: {}", useless.getMessage());
            }
        });
    }

    /** One at a time, so that an older one cannot come last. */
    private synchronized void take(CcsClient ccsd) throws IOException {
        var before = present;
        present = config(ccsd.document());
        listener.changed(present, present.version() == before.version() && !present.equals(before));
    }

    private static ClusterConfig config(CcsReply.Document document) throws IOException {
        var reading = ClusterConfig.read(document.document()).toStart();
        return reading.config().orElseThrow(() -> new IOException(reading.errors().getFirst().toString()));
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        var now = client;
        if (now != null) {
            now.close();
        }
    }
}
