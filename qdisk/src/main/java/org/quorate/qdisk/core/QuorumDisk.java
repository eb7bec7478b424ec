package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.DiskGroups;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** The core of qdiskd. One thread owns it; nothing in it blocks. */
public final class QuorumDisk {
    private final NodeId self;
    /** The configuration at the start: timing, heuristics and minimum score do not change afterwards. */
    private final QuorumDiskConfig initial;
    private final QuorumDiskConfig.Timing timing;
    private final Duration token;
    /** The lease of a master that is the last member: it outlasts a pause of the disk as long as the token timeout. */
    private final Duration lastMembersLease;
    private final RandomGenerator random;
    private final Cycles cycles;
    private final DiskPeers peers;
    private final Heuristics heuristics;
    private final Election election;
    private final Leases leases;
    private final SharedFault sharedFault;
    private final DiskRecords records;
    private final FencingTurns turns = new FencingTurns();
    /** The latest configuration, for votes and reactions; changes with {@code nodes}. */
    private QuorumDiskConfig live;
    /** The nodes of the latest configuration. */
    private List<NodeConfig> nodes;
    /** What cmand reported last. */
    private CmanReply.Partition partition = CmanReply.Partition.NONE;
    /** The number of services on this node, as cmand last told it. */
    private int services;
    /** Whether any network interface had a carrier at the last look. Heuristics replace that test. */
    private boolean carrier = true;
    /** Names this start on the disk; replaced after an eviction, which holds for one incarnation. Never 0. */
    private long incarnation;
    /** Never MASTER: {@code election} knows that, and claims only while this is RUNNING. */
    private DiskState state = DiskState.INITIALIZING;
    /** Successful writes since {@code state} changed. */
    private long cyclesInState;
    /** Whether this node has had the minimum score; only losing it is a reason to reboot. */
    private boolean hadScore;
    /** Consecutive cycles in which this node had lost its score while another had its own. */
    private int cyclesOutscored;
    /** Whether the other nodes may have had the same fault since this node lost its score; false while it has it. */
    private boolean scoreLossShared;
    /** Whether the first interval has begun. */
    private boolean started;
    /** Whether this node has joined cmand's group, which it does after its first successful write. */
    private boolean joined;
    /** Whether this node has asked to be in {@link DiskGroups#LAST_NODE}, and not to leave it since. */
    private boolean lastNode;
    /** For the margins only; empty unless the latest event was the end of a cycle. */
    private Optional<Duration> timeoutUsed = Optional.empty();
    /** Whether the core has given its last effect. */
    private boolean ended;

    /**
     * A node that has not read the disk yet.
     *
     * @param cluster    must have a quorum disk
     * @param deviceName under which cmand lists the disk
     */
    public QuorumDisk(NodeId self, ClusterConfig cluster, String deviceName, RandomGenerator random, Moment now) {
        this.self = self;
        this.random = random;
        initial = QuorumDiskConfig.of(cluster).orElseThrow();
        live = initial;
        nodes = cluster.nodes();
        timing = initial.timing();
        token = cluster.totem().token();
        lastMembersLease = timing.timeout().plusSeconds(Math.ceilDiv(token.toMillis(), 1000));
        cycles = new Cycles(self, timing.timeout(), now);
        peers = new DiskPeers(self, timing);
        heuristics = new Heuristics(initial.heuristics());
        election = new Election(timing);
        leases = new Leases(deviceName, now);
        sharedFault = new SharedFault(timing, now);
        records = new DiskRecords(self);
        incarnation = random.nextLong() | 1;
    }

    /** Takes an event and returns what to do about it, in order. */
    public List<QdiskEffect> on(QdiskEvent event, Moment now) {
        timeoutUsed = Optional.empty();
        if (ended) {
            return List.of();
        }
        var effects = new ArrayList<QdiskEffect>();
        election.expire(now, effects);
        switch (event) {
            case QdiskEvent.IntervalPassed() -> tick(now, effects);
            case QdiskEvent.DiskRead _, QdiskEvent.DiskFailed _ when state == DiskState.STOPPED -> cycles.abandon();
            case QdiskEvent.DiskRead read -> read(read, now, effects);
            case QdiskEvent.DiskFailed(var why) -> fail(why, effects);
            case QdiskEvent.HeuristicDue(var index) -> heuristics.run(index, now, effects);
            case QdiskEvent.HeuristicEnded run -> heuristics.ended(run, now, effects);
            case QdiskEvent.PartitionChanged(var changed) -> {
                partition = changed;
                records.request(changed.records(), effects);
                lease(now, effects);
            }
            case QdiskEvent.ServicesCounted(var running) -> services = running;
            case QdiskEvent.CarrierSeen(var any) -> carrier = any || !initial.heuristics().isEmpty();
            case QdiskEvent.LeaseAccepted(var number) -> leases.accepted(number, now);
            case QdiskEvent.Reconfigured(var config, var configuredNodes) -> {
                live = config;
                nodes = configuredNodes;
            }
            case QdiskEvent.StopRequested() -> stop(now, effects);
            case QdiskEvent.CmanLost() -> {
                enter(DiskState.STOPPED, "cmand is gone", effects);
                leases.cmanLost();
            }
        }
        if (!election.isMaster()) {
            records.endTerm();
        } else if (!cycles.isRunning() && records.adoptRequest()) {
            beginCycle(now, effects);
        }
        if (state == DiskState.STOPPED && !ended) {
            signOff(now, effects);
        }
        assert state == DiskState.RUNNING || !election.claims() : "a claim in state " + state;
        return effects;
    }

    /** The part of the timeout that had passed if the latest event was a cycle's success in time, after the start. */
    public Optional<Duration> timeoutUsed() {
        return timeoutUsed;
    }

    /** The present state, for the status file. */
    public StatusReport report(Moment now) {
        return new StatusReport(block(0, now), cycles.isOverdue(now) ? List.of() : peers.alive(), initial.minScore());
    }

    /** Whether this node's last cycle has failed, or the present one has hung for half of the timeout. */
    public boolean isDiskFailing(Moment now) {
        return cycles.errors() > 0
                || cycles.isRunning() && !now.isBefore(cycles.start().plus(timing.timeout().dividedBy(2)));
    }

    private void tick(Moment now, List<QdiskEffect> effects) {
        if (state == DiskState.STOPPED) {
            return;
        }
        if (!started) {
            started = true;
            effects.add(new QdiskEffect.Log("Quorum Daemon Initializing"));
            heuristics.runAll(now, effects);
        }
        if (live.reactions().ioTimeout() && cycles.isOverdue(now)) {
            end(new QdiskEffect.Reboot("no successful I/O on the quorum disk for " + timeout() + " (io_timeout)"),
                    effects);
        } else if (live.reactions().paranoid() && cycles.isStalled(now)) {
            end(new QdiskEffect.Reboot("a cycle took longer than " + timeout() + " (paranoid)"), effects);
        } else {
            effects.add(new QdiskEffect.WakeAt(now.plus(timing.interval()), new QdiskEvent.IntervalPassed()));
            lease(now, effects);
            // An earlier qdiskd's claim may be overwritten only once cmand has dropped its lease.
            if (!cycles.isRunning() && (leases.anyAccepted() || !cycles.knowsCounter())) {
                beginCycle(now, effects);
            }
        }
    }

    private void beginCycle(Moment now, List<QdiskEffect> effects) {
        effects.add(cycles.begin(counter -> block(counter, now), records.own(), now));
    }

    private void read(QdiskEvent.DiskRead read, Moment now, List<QdiskEffect> effects) {
        var blocks = read.blocks();
        if (!cycles.isCurrent(blocks)) {
            fail("it does not return the block just written; check for a cache on the way to it, and for another"
                    + " machine that uses it as node " + self, effects);
            return;
        }
        if (cycles.isOverdue(now)) {
            peers.forgiveMisses();
        }
        // A slow start also makes the first cycles overdue, and says nothing about the disk.
        if (cycles.endsOutage(timing.interval().multipliedBy(2), now)
                || cycles.isOverdue(now) && state != DiskState.INITIALIZING) {
            sharedFault.diskReturned(now);
        }
        timeoutUsed = cycles.timeoutUsed(timing.interval(), now).filter(_ -> state != DiskState.INITIALIZING);
        cycles.succeeded(now, effects);
        if (cycles.written().isEmpty()) {
            peers.inherit(blocks.getOrDefault(self, StatusBlock.unused(self)));
            records.inherit(read.areas(), incarnation, effects);
        } else {
            records.observe(read.areas());
        }
        // Leases do not overlap, so no block hides one from a master.
        peers.observe(blocks, election.isMaster() ? timing.timeout() : lastMembersLease, cycles.start(), now, effects);
        peers.checkSharedWith(partition.epoch());
        cycles.written().ifPresent(written -> {
            if (!joined && written.network().incarnation() != 0) {
                joined = true;
                effects.add(new QdiskEffect.AskCman(new CmanRequest.JoinGroup(CmanRequest.LeaseDevice.GROUP, false)));
            }
            cyclesInState++;
            peers.evictorOf(incarnation).ifPresentOrElse(master -> evicted(master, effects),
                    () -> advance(cycles.start().plus(written.timeout()), now, effects));
        });
        if (election.isMaster() && !peers.anyClaim()) {
            records.renewReport(effects);
        }
        lease(now, effects);
        followLastNode(effects);
    }

    /**
     * Tells cmand whether this node should hold its peer's vote. It should not while the peer writes, and so could
     * take over; nor where a disk or a heuristic is meant to show that this node is broken.
     */
    private void followLastNode(List<QdiskEffect> effects) {
        boolean last = initial.arbiter().isPresent() && initial.heuristics().isEmpty() && nodes.size() == 2
                && isLastMember() && peers.alive().isEmpty();
        if (last != lastNode) {
            lastNode = last;
            effects.add(new QdiskEffect.AskCman(last ? new CmanRequest.JoinGroup(DiskGroups.LAST_NODE, false)
                    : new CmanRequest.LeaveGroup(DiskGroups.LAST_NODE)));
        }
    }

    private boolean isLastMember() {
        return partition.epoch().quorate() && partition.epoch().members().size() == 1;
    }

    private void advance(Moment claimEnd, Moment now, List<QdiskEffect> effects) {
        if (state == DiskState.INITIALIZING && cyclesInState >= timing.tko()) {
            completeInitialization(now, effects);
        }
        if (state == DiskState.UNFIT && whyUnfit(now).isEmpty()) {
            effects.add(new QdiskEffect.Log("Score sufficient for master operation " + score() + "; upgrading"));
            enter(DiskState.RUNNING, "", effects);
            hadScore = true;
        }
        downgradeIfUnfit(now, effects);
        if (state == DiskState.RUNNING && cyclesInState >= timing.upgradeWait()) {
            election.advance(peers, arbitration(now), claimEnd, effects);
        }
        if (election.isMaster()) {
            peers.evictFailed(partition.epoch(), live.reactions().allowKill(), peer -> isAwaited(peer, now), effects);
        }
        rebootIfOutscored(now, effects);
    }

    /** Whether a silent node may only be the last one to get the disk back. */
    private boolean isAwaited(PeerRecord peer, Moment now) {
        return sharedFault.diskWasAway(now) && sharedFault.covers(peer.silentReads()) && isHeard(peer.block());
    }

    private boolean isHeard(StatusBlock peer) {
        return partition.reachable().contains(peer.node());
    }

    /** If all nodes lose their score, as when the router they ping is down, rebooting them all helps nobody. */
    private void rebootIfOutscored(Moment now, List<QdiskEffect> effects) {
        boolean lost = hadScore && !hasScore();
        var fit = peers.candidates();
        scoreLossShared = lost && (scoreLossShared || fit.isEmpty() || sharedFault.diskWasAway(now));
        cyclesOutscored = lost && !fit.isEmpty() ? cyclesOutscored + 1 : 0;
        if (!live.reactions().reboot() || cyclesOutscored <= timing.tko()) {
            return;
        }
        if (!scoreLossShared || !sharedFault.covers(cyclesOutscored) || !fit.stream().allMatch(this::isHeard)) {
            end(new QdiskEffect.Reboot("the score is insufficient " + score() + " and another node's is not"), effects);
        } else if (cyclesOutscored == timing.tko() + 1) {
            effects.add(new QdiskEffect.Warn("Not rebooting yet: the other nodes have just had a fault too; waiting"
                    + " up to " + SharedFault.GRACE.toSeconds() + " s for the score"));
        }
    }

    private void completeInitialization(Moment now, List<QdiskEffect> effects) {
        effects.add(new QdiskEffect.Log("Initial score " + heuristics.score() + "/" + initial.maxScore()));
        effects.add(new QdiskEffect.Log("Initialization complete"));
        enter(DiskState.UNFIT, "", effects);
        whyUnfit(now).ifPresent(why -> effects.add(new QdiskEffect.Warn(why)));
        if (live.reactions().stopCman() && !hadScore && !hasScore()) {
            end(new QdiskEffect.Exit("the score is insufficient at the start " + score(), true), effects);
        }
    }

    private void evicted(NodeId master, List<QdiskEffect> effects) {
        var why = "node " + master + " has evicted this node from the quorum disk";
        if (election.isMaster()) {
            // Only a master evicts, so this write was held up until after that master's lease had ended.
            effects.add(new QdiskEffect.Warn("ignoring a late eviction by node " + master + ", the former master"));
            incarnation = random.nextLong() | 1;
        } else if (live.reactions().reboot()) {
            end(new QdiskEffect.Reboot(why), effects);
        } else {
            effects.add(new QdiskEffect.Warn(why + "; initializing again"));
            enter(DiskState.INITIALIZING, why, effects);
            incarnation = random.nextLong() | 1;
        }
    }

    private void fail(String why, List<QdiskEffect> effects) {
        cycles.failed(why, effects);
        int limit = live.reactions().maxErrorCycles();
        if (limit > 0 && cycles.errors() >= limit) {
            end(new QdiskEffect.Exit(limit + " cycles in a row have failed (max_error_cycles): " + why, false),
                    effects);
        }
    }

    private void downgradeIfUnfit(Moment now, List<QdiskEffect> effects) {
        whyUnfit(now).filter(_ -> state == DiskState.RUNNING).ifPresent(why -> {
            effects.add(new QdiskEffect.Warn(why + "; downgrading"));
            enter(DiskState.UNFIT, "this node is downgraded", effects);
        });
    }

    private Optional<String> whyUnfit(Moment now) {
        if (!hasScore()) {
            return Optional.of("Score insufficient for master operation " + score());
        }
        if (cycles.isOverdue(now) && !election.isMaster()) {
            return Optional.of("No successful I/O on the quorum disk for " + timeout());
        }
        if (network(now).partition().isEmpty()) {
            return Optional.of("cmand does not answer, or has not joined the cluster");
        }
        return peers.nodeOnAnotherDisk().map(node -> "Node " + node + (initial.arbiter().isPresent()
                ? " uses another arbiter than this node; give all nodes the same arbiter.key, and each arbiter its own"
                        + " name"
                : " uses another quorum disk than this node; give all nodes the same shared device"));
    }

    /** Tells cmand whether this node has the votes, stands by to take them, or has no prospect of them. */
    private void lease(Moment now, List<QdiskEffect> effects) {
        if (state == DiskState.STOPPED) {
            return;
        }
        downgradeIfUnfit(now, effects);
        turns.follow(partition.epoch(), election.isMaster(), live.fencing(), arbitration(now), now, effects);
        var arbitration = arbitration(now);
        election.arbitrate(arbitration, effects);
        if (election.isMaster()) {
            // Each lease that a hung cmand might still read would keep the claim, and so a successor, waiting longer.
            if (!leases.isCmanSilent(now, timing.timeout().dividedBy(2))) {
                effects.add(leases.next(election.granted(), election.leaseEnd(), records.reported()));
            }
            return;
        }
        boolean lost = arbitration.nextInTurn().isPresent() || peers.master().map(StatusBlock::granted)
                .filter(granted -> !granted.isEmpty() && !granted.overlaps(network(now).partition())).isPresent();
        // Services may come to a node within seconds of its boot, just before the master shuts down.
        boolean standsBy = (state == DiskState.RUNNING || state == DiskState.INITIALIZING) && !lost;
        effects.add(leases.withoutVotes(standsBy ? cycles.deadline() : now));
    }

    private void stop(Moment now, List<QdiskEffect> effects) {
        if (state != DiskState.STOPPED) {
            enter(DiskState.STOPPED, "qdiskd is stopping", effects);
            effects.add(leases.withoutVotes(now));
            effects.add(new QdiskEffect.AskCman(new CmanRequest.UnregisterDevice()));
        }
    }

    /** Writes the block that tells the others of a clean stop, once the disk is free and the votes are withdrawn. */
    private void signOff(Moment now, List<QdiskEffect> effects) {
        if (cycles.isRunning() || leases.mayHoldVotes(now)) {
            return;
        }
        if (cycles.written().filter(block -> block.state() != DiskState.STOPPED).isPresent()) {
            beginCycle(now, effects);
        } else {
            end(new QdiskEffect.Stopped(), effects);
        }
    }

    private void enter(DiskState next, String why, List<QdiskEffect> effects) {
        election.resign(why, effects);
        state = next;
        cyclesInState = 0;
    }

    private void end(QdiskEffect last, List<QdiskEffect> effects) {
        enter(DiskState.STOPPED, "qdiskd is stopping", effects);
        effects.add(last);
        ended = true;
    }

    private Arbitration arbitration(Moment now) {
        // A partition that has lost the disk may stay quorate until its cmands time out; do not form a second one.
        var others = partition.epoch().quorate() ? peers.alive() : peers.aliveWithin(token.multipliedBy(2), now);
        return new Arbitration(block(0, now), others, peers.candidates(), nodes, live.votes());
    }

    private StatusBlock block(long counter, Moment now) {
        // No member waits to succeed such a master, so its longer lease delays no failover.
        var wanted = election.isMaster() && isLastMember() ? lastMembersLease : timing.timeout();
        return new StatusBlock(self, incarnation, counter, election.timeout(wanted, now),
                election.isMaster() ? DiskState.MASTER : state, election.claims() || leases.mayHoldVotes(now),
                heuristics.score(), initial.maxScore(), network(now), election.granted(), peers.evictions(),
                Optional.of(new Precedence(carrier ? services : services - Precedence.WITHOUT_CARRIER, turns.failed(),
                        live.fencing().watchdog())));
    }

    private NetworkView network(Moment now) {
        var view = NetworkView.of(self, partition);
        return leases.isCmanSilent(now, timing.timeout()) ? view.silent() : view;
    }

    private boolean hasScore() {
        return heuristics.score() >= initial.minScore();
    }

    private String score() {
        return "(" + heuristics.score() + "/" + initial.maxScore() + "; required=" + initial.minScore() + ")";
    }

    private String timeout() {
        return timing.timeout().toSeconds() + " s";
    }
}
