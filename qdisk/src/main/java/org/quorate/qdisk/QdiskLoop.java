package org.quorate.qdisk;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Context;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.Signals;
import org.quorate.margin.Margin;
import org.quorate.margin.MembershipLimits;
import org.quorate.margin.Timed;
import org.quorate.margin.report.PeakReports;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.DiskGroups;
import org.quorate.qdisk.core.QdiskEffect;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.QuorumDisk;
import org.quorate.qdisk.disk.DiskCycles;
import org.quorate.system.Rebooter;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Event queue, core and effects of qdiskd. Disk, heuristics and status file can hang, so each has a thread. */
final class QdiskLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(QdiskLoop.class);

    private final Context context;
    private final ConfigInForce source;
    private final String nodeName;
    private final QuorumDiskConfig initial;
    private final QuorumDisk core;
    private final DiskCycles disk;
    private final CoreLoop<QdiskEvent, QdiskEffect> loop;
    private final HeuristicRuns heuristics;
    private final StatusFile statusFile;
    private final DiskTraces traces;
    private final Scheduling scheduling = new Scheduling();
    private final Executor diskThread = thread("disk");
    /** Reads cluster.conf and the interfaces, and ends the daemon, one thing at a time. */
    private final Executor controlThread = thread("control");
    /** Completed when the core has given its last effect. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final CmanClient cman;
    private final PeakReports peaks;

    QdiskLoop(Context context, ConfigInForce source, String nodeName, QuorumDiskConfig initial, QuorumDisk core,
            DiskCycles disk) throws IOException {
        this.context = context;
        this.source = source;
        this.nodeName = nodeName;
        this.initial = initial;
        this.core = core;
        this.disk = disk;
        loop = new CoreLoop<>(Qdiskd.NAME, this::decide, this::carryOut, Clock.MONOTONIC);
        heuristics = new HeuristicRuns(loop::tell);
        statusFile = new StatusFile(context.paths());
        traces = new DiskTraces(context.paths());
        cman = CmanClient.connect(context.paths(), Qdiskd.NAME, this::told, this::cmanLost);
        peaks = PeakReports.open(context.paths(), Qdiskd.NAME);
    }

    private static Executor thread(String name) {
        return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
    }

    QdiskLoop start() throws IOException, RefusedException {
        cman.subscribe(false);
        Signals.on("HUP", () -> controlThread.execute(this::reconfigure));
        controlThread.execute(this::reconfigure);
        awaitChange(CmanReply.Partition.NONE);
        loop.start().tell(new QdiskEvent.IntervalPassed());
        return this;
    }

    private List<QdiskEffect> decide(QdiskEvent event, Moment now) {
        LOG.debug("{}", event);
        var effects = core.on(event, now);
        core.timeoutUsed().ifPresent(used -> peaks.accept(Margin.ofOne(
                Timed.ofNode(MembershipLimits.kindOf(initial), nodeName), MembershipLimits.of(initial), used.toMillis(),
                initial.timing().interval().toMillis(), System.currentTimeMillis())));
        traces.follow(core.isDiskFailing(now));
        if (event instanceof QdiskEvent.IntervalPassed) {
            statusFile.write(core.report(now));
            if (initial.arbiter().isEmpty()) {
                controlThread.execute(() -> loop.tell(new QdiskEvent.CarrierSeen(Carrier.isPresent())));
            }
        }
        return effects;
    }

    private void carryOut(QdiskEffect effect) {
        switch (effect) {
            case QdiskEffect.RunCycle cycle -> diskThread.execute(() -> loop.tell(run(cycle)));
            case QdiskEffect.RunHeuristic(var index, var heuristic) -> heuristics.start(index, heuristic);
            case QdiskEffect.Lease(var number, var lease) ->
                cman.ask(lease, _ -> loop.tell(new QdiskEvent.LeaseAccepted(number)), this::stopIfRefused);
            case QdiskEffect.AskCman(var request) -> {
                if (request instanceof CmanRequest.Kill(var node, _)) {
                    traces.evicted(node);
                }
                cman.ask(request, _ -> { }, refused -> LOG.debug("cmand: {}: {}", request, refused.getMessage()));
            }
            case QdiskEffect.WakeAt(var when, var event) -> loop.wakeAt(when, event);
            case QdiskEffect.Log(var line) -> LOG.info("{}", line);
            case QdiskEffect.Warn(var line) -> LOG.warn("{}", line);
            case QdiskEffect.Reboot(var why) -> reboot(why);
            case QdiskEffect.Exit(var why, var leaveCluster) -> exit(why, leaveCluster);
            case QdiskEffect.Stopped() -> ended.complete(true);
        }
    }

    private QdiskEvent run(QdiskEffect.RunCycle cycle) {
        try {
            return disk.cycle(cycle.write(), cycle.area(), Clock.MONOTONIC.now());
        } catch (IOException failed) {
            return new QdiskEvent.DiskFailed(failed.getMessage());
        }
    }

    private void awaitChange(CmanReply.Partition known) {
        cman.ask(known.awaitChange(), reply -> {
            var partition = (CmanReply.Partition) reply;
            loop.tell(new QdiskEvent.PartitionChanged(partition));
            awaitChange(partition);
        }, this::stopIfRefused);
    }

    /** Any other failure is the end of the connection, which {@link #cmanLost} handles. */
    private void stopIfRefused(Exception failure) {
        if (failure instanceof RefusedException) {
            context.stop(ExitStatus.NO_QUORUM_DISK, "cmand refuses the quorum disk: " + failure.getMessage());
        }
    }

    private void told(CmanEvent event) {
        if (event instanceof CmanEvent.ConfigurationActive) {
            controlThread.execute(this::reconfigure);
        }
        DiskGroups.servicesIn(event).ifPresent(count -> loop.tell(new QdiskEvent.ServicesCounted(count)));
    }

    private void cmanLost(String why) {
        if (!ended.isDone()) {
            loop.tell(new QdiskEvent.CmanLost());
            context.stop(ExitStatus.DAEMON_MISSING, "cmand is gone: " + why);
        }
    }

    private void reconfigure() {
        try {
            var cluster = source.read();
            Logs.use(cluster.logging().of(Qdiskd.NAME));
            QuorumDiskConfig.of(cluster).ifPresentOrElse(config -> {
                loop.tell(new QdiskEvent.Reconfigured(config, cluster.nodes()));
                statusFile.moveTo(config.statusFile());
                scheduling.apply(config.scheduler(), config.priority());
                if (!config.fixedAtStart().equals(initial.fixedAtStart())) {
                    LOG.warn("the changes to the disk, timing or heuristics take effect when qdiskd is restarted");
                }
            }, () -> context.stop(ExitStatus.OK, "cluster.conf no longer has a quorum disk"));
        } catch (IOException unusable) {
            LOG.warn("keeping the present configuration: {}", unusable.getMessage());
        }
    }

    private void reboot(String why) {
        ended.complete(true);
        LOG.error("rebooting: {}", why);
        traces.resets(why);
        Logs.flush();
        Rebooter.of(context.paths(), !context.debug()).reboot(why);
        // Still running: end this node's membership instead, so that it stops its services and is fenced.
        Runnable stop = () -> context.stop(ExitStatus.NOT_IN_CLUSTER, why);
        cman.ask(new CmanRequest.Kill(nodeName), _ -> stop.run(), _ -> stop.run());
    }

    private void exit(String why, boolean leaveCluster) {
        ended.complete(true);
        LOG.error("{}", why);
        controlThread.execute(() -> {
            if (leaveCluster) {
                Qdiskd.leaveCluster(context.paths());
            }
            context.stop(ExitStatus.FAILED, "the quorum disk is of no use to this node");
        });
    }

    /** Leaves the disk open: closing it would wait for I/O that hangs. */
    @Override
    public void close() throws IOException {
        loop.tell(new QdiskEvent.StopRequested());
        if (!ended.completeOnTimeout(false, initial.timing().timeout().toSeconds(), TimeUnit.SECONDS).join()) {
            LOG.warn("could not record the stop on {}; the master will evict this node", disk.name());
        }
        loop.close();
        peaks.close();
        heuristics.close();
        statusFile.close();
        cman.close();
    }
}
