package org.quorate.config.host;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link LinkAddresses} up to date. It has no thread until a configuration has a second link. */
public final class LinkResolver implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkResolver.class);
    private static final Duration AGAIN = Duration.ofSeconds(10);
    /** A dead name server delays the start of a daemon by no more than this. */
    private static final Duration START_LIMIT = Duration.ofSeconds(5);

    private final Consumer<LinkAddresses> listener;
    /** A platform thread, since a look-up would block the carrier of a virtual one. Null before it is needed. */
    private ScheduledExecutorService thread;
    private boolean closed;
    private volatile List<NodeConfig> nodes = List.of();
    private LinkAddresses known = LinkAddresses.NONE;

    /** The listener gets each change, on the resolver's thread. */
    public LinkResolver(Consumer<LinkAddresses> listener) {
        this.listener = listener;
    }

    /** Follows a configuration, and waits until its names have been looked up or some seconds have passed. */
    public void begin(ClusterConfig config) {
        try {
            if (!lookUp(config).await(START_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("looking up the altnames takes more than {} s; starting without the second link for now;"
                        + " add them to /etc/hosts", START_LIMIT.toSeconds());
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Follows a configuration; returns at once. */
    public void follow(ClusterConfig config) {
        lookUp(config);
    }

    private synchronized CountDownLatch lookUp(ClusterConfig config) {
        nodes = config.nodes();
        if (closed || (thread == null && !LinkAddresses.areConfigured(nodes))) {
            return new CountDownLatch(0);
        }
        if (thread == null) {
            thread = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("links").factory());
            var _ = thread.scheduleWithFixedDelay(this::refresh, AGAIN.toMillis(), AGAIN.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
        var done = new CountDownLatch(1);
        thread.execute(() -> {
            refresh();
            done.countDown();
        });
        return done;
    }

    private void refresh() {
        try {
            var found = known.resolve(nodes, LocalHost.ofSystem());
            if (!found.equals(known)) {
                known = found;
                listener.accept(found);
            }
        } catch (IOException unknown) {
            LOG.warn("cannot read this host's addresses: {}; retrying", unknown.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (thread != null) {
            thread.shutdownNow();
        }
    }
}
