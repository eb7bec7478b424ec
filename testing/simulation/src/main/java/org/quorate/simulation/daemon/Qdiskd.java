package org.quorate.simulation.daemon;

import java.time.Duration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.DiskGroups;
import org.quorate.qdisk.core.QdiskEffect;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.QuorumDisk;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** qdiskd: the quorum disk's core on the simulated disk. */
final class Qdiskd {
    private static final String DEVICE = "/dev/qdisk";
    private static final Duration HEURISTIC_TIME = Duration.ofMillis(20);

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final QuorumDisk core;
    private final CmanLink cman;
    /** The incarnation in the block written last. */
    private long incarnation;
    /** The cluster.conf that the core was given last. */
    private ClusterConfig config;

    Qdiskd(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        config = node.config();
        core = new QuorumDisk(node.machine().id(), config, DEVICE, node.site().chance()::number, node.now());
        cman = node.cmand().orElseThrow().connect(process, this::told, () -> on(new QdiskEvent.CmanLost()));
        awaitChange(CmanReply.Partition.NONE);
        process.at(node.now(), () -> on(new QdiskEvent.IntervalPassed()));
    }

    /** SIGTERM. */
    void stop() {
        process.at(node.now(), () -> on(new QdiskEvent.StopRequested()));
    }

    void carrierSeen(boolean any) {
        process.at(node.now().plus(QuorumDiskConfig.of(config).orElseThrow().timing().interval()),
                () -> on(new QdiskEvent.CarrierSeen(any)));
    }

    private void told(CmanEvent event) {
        DiskGroups.servicesIn(event).ifPresent(count -> on(new QdiskEvent.ServicesCounted(count)));
    }

    private void awaitChange(CmanReply.Partition known) {
        cman.ask(known.awaitChange(), reply -> {
            awaitChange((CmanReply.Partition) reply);
            on(new QdiskEvent.PartitionChanged((CmanReply.Partition) reply));
        });
    }

    private void on(QdiskEvent event) {
        if (event instanceof QdiskEvent.IntervalPassed && config.version() != node.config().version()) {
            config = node.config();
            var changed = new QdiskEvent.Reconfigured(QuorumDiskConfig.of(config).orElseThrow(), config.nodes());
            process.at(node.now(), () -> on(changed));
        }
        process.core(() -> process.each(core.on(event, node.now()), this::carryOut));
    }

    private void carryOut(QdiskEffect effect) {
        switch (effect) {
            case QdiskEffect.RunCycle(var write, var area) -> {
                write.ifPresent(block -> incarnation = block.incarnation());
                node.site().disk().orElseThrow().cycle(process, write, area, this::on);
            }
            case QdiskEffect.RunHeuristic(var index, _) -> process.at(node.now().plus(HEURISTIC_TIME), () ->
                    on(new QdiskEvent.HeuristicEnded(index, !node.failingHeuristics().contains(index), "fault")));
            case QdiskEffect.Lease(var number, var lease) -> {
                // qdiskd may not have noticed yet that its cmand has exited; nobody gets such a lease.
                if (node.cmand().isPresent()) {
                    node.site().world().happened(new WorldEvent.DiskVotesLeased(node.machine().id(), incarnation,
                            node.now(), lease.granted().isEmpty() ? node.now() : new Moment(lease.untilNanos())));
                }
                cman.ask(lease, _ -> on(new QdiskEvent.LeaseAccepted(number)));
            }
            case QdiskEffect.AskCman(var request) -> cman.tell(request);
            case QdiskEffect.WakeAt(var when, var event) -> process.at(when, () -> on(event));
            case QdiskEffect.Log(var line) -> node.say("qdiskd", line);
            case QdiskEffect.Warn(var line) -> node.say("qdiskd", line);
            case QdiskEffect.Reboot(var why) -> {
                node.say("qdiskd", "rebooting: " + why);
                node.reboot();
            }
            case QdiskEffect.Exit(var why, var leaveCluster) -> {
                node.say("qdiskd", "exiting: " + why);
                node.cmand().filter(_ -> leaveCluster).ifPresent(Cmand::leave);
                process.end();
            }
            case QdiskEffect.Stopped() -> process.end();
        }
    }
}
