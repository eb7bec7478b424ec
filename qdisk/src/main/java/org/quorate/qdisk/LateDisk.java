package org.quorate.qdisk;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Context;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.qdisk.disk.DiskCycles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait for a quorum disk that is missing at the start. After a power cut, the storage may come later than the
 * nodes. The wait runs in the background, because the other daemons start after qdiskd and may not need its votes.
 */
final class LateDisk implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LateDisk.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** Starts the daemon's work on an open disk. */
    @FunctionalInterface
    interface Starter {
        Closeable start(ClusterConfig cluster, DiskCycles disk) throws StartFailure;
    }

    private final Context context;
    private final DiskSearch search;
    private final Starter starter;
    private final CmanClient cman;
    /** The cause that was logged last. */
    private String reported = "";
    /** The work on the disk, once it has come; guarded by this, and never set after {@link #closed}. */
    private Optional<Closeable> running = Optional.empty();
    private volatile boolean closed;

    LateDisk(Context context, DiskSearch search, Starter starter) throws IOException {
        this.context = context;
        this.search = search;
        this.starter = starter;
        cman = CmanClient.connect(context.paths(), Qdiskd.NAME, _ -> { }, this::cmanLost);
    }

    LateDisk await(IOException cause) {
        report(cause);
        Thread.ofPlatform().daemon().name("late-disk").start(this::retry);
        return this;
    }

    private void retry() {
        try {
            do {
                Thread.sleep(RETRY);
            } while (!closed && isMissing());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } catch (StartFailure failed) {
            context.stop(failed.status(), failed.getMessage());
        }
    }

    /** Reads cluster.conf each time: an update may name another disk, or none. */
    private boolean isMissing() throws StartFailure {
        try {
            var cluster = new ConfigInForce(context.paths(), Qdiskd.NAME, LOG::debug).read();
            var config = QuorumDiskConfig.of(cluster)
                    .orElseThrow(() -> new StartFailure(ExitStatus.OK, "cluster.conf no longer has a quorum disk"));
            begin(cluster, search.open(config, cluster.name()));
            return false;
        } catch (IOException missing) {
            report(missing);
            return true;
        }
    }

    private synchronized void begin(ClusterConfig cluster, DiskCycles disk) throws StartFailure {
        if (!closed) {
            running = Optional.of(starter.start(cluster, disk));
        }
    }

    private void report(IOException cause) {
        if (!reported.equals(cause.getMessage())) {
            reported = cause.getMessage();
            context.reportWait("waiting for the quorum disk: " + reported);
        }
    }

    private synchronized void cmanLost(String why) {
        if (!closed && running.isEmpty()) {
            context.stop(ExitStatus.DAEMON_MISSING, "cmand is gone: " + why);
        }
    }

    @Override
    public void close() throws IOException {
        Optional<Closeable> work;
        synchronized (this) {
            closed = true;
            work = running;
        }
        cman.close();
        if (work.isPresent()) {
            work.get().close();
        }
    }
}
