package org.quorate.qdisk;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Random;
import org.quorate.cli.CommandLine;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.validation.QuorumDiskRules;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.Signals;
import org.quorate.daemon.StartFailure;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.QuorumDisk;
import org.quorate.qdisk.disk.DiskCycles;
import org.quorate.system.MemoryLock;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The quorum disk daemon, qdiskd(8). */
public final class Qdiskd {
    static final String NAME = "qdiskd";

    private static final Logger LOG = LoggerFactory.getLogger(Qdiskd.class);
    private static final String HELP = """
              -d           log debug messages
              -Q           print nothing while running
            """;

    private Qdiskd() {}

    /** Runs it. */
    public static void main(String[] args) {
        var line = CommandLine.read("fdQDVh", List.of(args));
        if (line.has('Q')) {
            System.setOut(new PrintStream(OutputStream.nullOutputStream()));
            System.setErr(System.out);
        }
        // The frame reads its options only as separate words, and -fd is common for this daemon.
        var words = line.mistake().isPresent() || !line.words().isEmpty() ? args
                : line.options().stream().map(option -> "-" + option.letter()).toArray(String[]::new);
        Daemon.main(NAME, words, HELP, Qdiskd::start, failure -> failure.status() == ExitStatus.ALREADY_RUNNING
                ? new StartFailure(ExitStatus.OK, "QDisk services already running") : failure);
    }

    private static Closeable start(Context context) throws StartFailure {
        var options = DaemonOptions.parse(NAME, "dQ", context.arguments());
        if ((options.has('d') || System.getenv("QDISK_DEBUG") != null) && !context.debug()) {
            Logs.toggleDebug();
        }
        Signals.on("USR1", Logs::toggleDebug);
        try {
            var cluster = source(context).read();
            Logs.use(cluster.logging().of(NAME));
            var config = check(cluster);
            var self = status(context.paths());
            if (self.nodeId() > QuorumDiskConfig.MAX_NODES) {
                throw new IOException("cmand still runs with node id " + self.nodeId() + "; restart cman");
            }
            MemoryLock.acquire();
            return runOrWait(context, self, cluster, config);
        } catch (IOException | RefusedException failed) {
            throw new StartFailure(ExitStatus.NO_QUORUM_DISK, failed.getMessage());
        }
    }

    private static Closeable runOrWait(Context context, CmanReply.Status self, ClusterConfig cluster,
            QuorumDiskConfig config) throws IOException, StartFailure {
        var search = new DiskSearch(context.paths(), new NodeId(self.nodeId()));
        try {
            return run(context, self, cluster, search.open(config, cluster.name()));
        } catch (IOException unusable) {
            if (config.reactions().stopCman()) {
                leaveCluster(context.paths());
            } else if (config.arbiter().isPresent() || search.wasUsed(config)) {
                return new LateDisk(context, search, (current, disk) -> run(context, self, current, disk))
                        .await(unusable);
            }
            throw unusable;
        }
    }

    private static Closeable run(Context context, CmanReply.Status self, ClusterConfig cluster, DiskCycles disk)
            throws StartFailure {
        try {
            var config = check(cluster);
            var core = new QuorumDisk(new NodeId(self.nodeId()), cluster, config.cmanLabel().orElse(disk.name()),
                    new Random(System.currentTimeMillis() ^ System.nanoTime()), Clock.MONOTONIC.now());
            return new QdiskLoop(context, source(context), self.nodeName(), config, core, disk).start();
        } catch (IOException | RefusedException failed) {
            throw new StartFailure(ExitStatus.NO_QUORUM_DISK, failed.getMessage());
        }
    }

    private static ConfigInForce source(Context context) {
        return new ConfigInForce(context.paths(), NAME, LOG::info);
    }

    private static QuorumDiskConfig check(ClusterConfig cluster) throws IOException {
        var errors = QuorumDiskRules.errors(cluster);
        if (!errors.isEmpty()) {
            throw new IOException(errors.getFirst().line("cluster.conf"));
        }
        var config = QuorumDiskConfig.of(cluster)
                .orElseThrow(() -> new IOException("cluster.conf has no quorumd section; add one, see qdisk(5)"));
        for (var heuristic : config.heuristics()) {
            HeuristicRuns.checkInstalled(heuristic.program());
        }
        return config;
    }

    private static CmanReply.Status status(Paths paths) throws IOException, RefusedException {
        try (var cman = CmanClient.connect(paths, NAME)) {
            return cman.status();
        } catch (IOException missing) {
            throw new IOException("cmand does not answer (" + missing.getMessage()
                    + "); start it first: cman_tool join", missing);
        }
    }

    /** Carries out {@code stop_cman}. By force: the other daemons may have started meanwhile, and would object. */
    static void leaveCluster(Paths paths) {
        LOG.warn("leaving the cluster (stop_cman)");
        try (var cman = CmanClient.connect(paths, NAME)) {
            cman.leave(true, false);
        } catch (IOException | RefusedException failed) {
            LOG.error("cannot leave the cluster: {}", failed.getMessage());
        }
    }
}
