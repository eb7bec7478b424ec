package org.quorate.qdisk.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/** One core of a two-node cluster, with a disk, a cmand and heuristics that answer at once unless they are broken. */
final class ScriptedNode {
    private static final List<NodeId> BOTH = List.of(new NodeId(1), new NodeId(2));

    private final QuorumDisk core;
    private final ScriptedDisk disk;
    private final List<QdiskEffect.WakeAt> timers = new ArrayList<>();
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    /** Log lines and actions, each with its second. */
    private final List<String> history = new ArrayList<>();
    private final List<QdiskEffect.RunCycle> stalled = new ArrayList<>();
    private Moment now = Moment.START;
    private Moment votesEnd = Moment.START;
    private CmanReply.Partition partition;
    private CmanRequest.LeaseDevice lastLease;

    /** DISK_HANGS loses the cycle for good; DISK_STALLS completes it when the fault ends. */
    enum Fault { DISK_FAILS, DISK_HANGS, DISK_STALLS, WRITES_LOST, ONE_COPY_LOST, NO_SCORE, CMAND_HANGS, PAUSED }

    ScriptedNode(int id, String attributes, ScriptedDisk disk) {
        this(id, attributes, disk, Moment.START);
    }

    ScriptedNode(int id, String attributes, ScriptedDisk disk, Moment start) {
        this.disk = disk;
        now = start;
        var random = new Random(id + Moment.START.until(start).toMillis());
        core = new QuorumDisk(new NodeId(id), cluster(attributes), "disk", random, now);
        hears(BOTH);
        timers.add(new QdiskEffect.WakeAt(now, new QdiskEvent.IntervalPassed()));
    }

    /** Tells it which of the two members its cmand reaches. */
    void hears(List<NodeId> reachable) {
        var members = BOTH.stream().map(node -> new Member(node, new NodeName("n" + node), 1, 1, 1,
                new TreeMap<>(Map.of(CmanRequest.LeaseDevice.GROUP, 1L)), List.of(), 0)).toList();
        partition = new CmanReply.Partition(new Epoch(1, members, true, 2, 2, List.of(), List.of(), List.of()),
                reachable);
        on(new QdiskEvent.PartitionChanged(partition));
    }

    /** Tells it that it is the only member. */
    void isAlone() {
        var self = core.report(now).own().node();
        var members = partition.epoch().members().stream().filter(member -> member.id().equals(self)).toList();
        partition = new CmanReply.Partition(new Epoch(2, members, true, 2, 2, List.of(), List.of(), List.of()),
                List.of(self));
        on(new QdiskEvent.PartitionChanged(partition));
    }

    /** Tells it which voting records its cmand wants stored. */
    void stores(String records) {
        on(new QdiskEvent.PartitionChanged(new CmanReply.Partition(partition.epoch(), partition.reachable(), records)));
    }

    /** Completes the cycle that has stalled. */
    void finishCycle() {
        cycle(stalled.removeFirst()).ifPresent(this::on);
    }

    static ClusterConfig cluster(String attributes) {
        return ClusterConfig.read("""
                <cluster name="c" config_version="1">
                  <clusternodes><clusternode name="n1" nodeid="1"/><clusternode name="n2" nodeid="2"/></clusternodes>
                  <quorumd label="q" %s><heuristic program="test"/></quorumd>
                </cluster>""".formatted(attributes).getBytes(UTF_8)).config().orElseThrow();
    }

    void advanceTo(Moment moment) {
        now = moment;
        if (!stalled.isEmpty() && !faults.contains(Fault.DISK_STALLS)) {
            finishCycle();
        }
        var due = timers.stream().filter(timer -> !faults.contains(Fault.PAUSED) && !now.isBefore(timer.when()))
                .toList();
        timers.removeAll(due);
        due.forEach(timer -> on(timer.event()));
    }

    void on(QdiskEvent event) {
        var answers = new ArrayList<QdiskEvent>();
        for (var effect : core.on(event, now)) {
            switch (effect) {
                case QdiskEffect.WakeAt timer -> timers.add(timer);
                case QdiskEffect.RunCycle cycle when faults.contains(Fault.DISK_STALLS) -> stalled.add(cycle);
                case QdiskEffect.RunCycle cycle -> cycle(cycle).ifPresent(answers::add);
                case QdiskEffect.RunHeuristic(var index, _) ->
                    answers.add(new QdiskEvent.HeuristicEnded(index, !faults.contains(Fault.NO_SCORE), "failed"));
                case QdiskEffect.Lease _ when faults.contains(Fault.CMAND_HANGS) -> { }
                case QdiskEffect.Lease(var number, var lease) -> {
                    lastLease = lease;
                    votesEnd = lease.granted().isEmpty() ? now : new Moment(lease.untilNanos());
                    answers.add(new QdiskEvent.LeaseAccepted(number));
                }
                case QdiskEffect.Log _, QdiskEffect.Warn _, QdiskEffect.AskCman _, QdiskEffect.Reboot _,
                        QdiskEffect.Exit _, QdiskEffect.Stopped _ ->
                    history.add(Moment.START.until(now).toSeconds() + " " + effect);
            }
        }
        answers.forEach(this::on);
    }

    private Optional<QdiskEvent> cycle(QdiskEffect.RunCycle cycle) {
        if (faults.contains(Fault.DISK_HANGS)) {
            return Optional.empty();
        }
        if (faults.contains(Fault.DISK_FAILS)) {
            return Optional.of(new QdiskEvent.DiskFailed("I/O error"));
        }
        cycle.write().filter(_ -> !faults.contains(Fault.WRITES_LOST)).ifPresent(block -> {
            var before = disk.areas().get(block.node());
            disk.write(block, cycle.area());
            if (faults.contains(Fault.ONE_COPY_LOST)) {
                disk.areas().put(block.node(), List.of(cycle.area(), before.getLast()));
            }
        });
        return Optional.of(disk.read());
    }

    CmanRequest.LeaseDevice lease() {
        return lastLease;
    }

    Set<Fault> faults() {
        return faults;
    }

    boolean hasVotes() {
        return now.isBefore(votesEnd);
    }

    String history() {
        return String.join("\n", history);
    }

    String status() {
        return core.report(now).text("now");
    }
}
