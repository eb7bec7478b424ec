package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.fence.FenceReply;
import org.quorate.config.ClusterConfig;
import org.quorate.fenced.core.FenceDomain;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;

/** fenced: the fence domain core with agents that use simulated power switches. */
final class Fenced {
    private static final Duration AGENT_START = Duration.ofMillis(1);
    /** What survives a power cut: how often this node cut off one that it had not heard. */
    private static final String MEMORY = "fenced.memory";

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final FenceDomain core;
    private final CmanLink cman;
    private final Map<Long, SimulatedProcess> agents = new TreeMap<>();
    private final SortedMap<NodeName, Duration> measured = new TreeMap<>();
    /** The node that each waiting fence_node is about, by the number of its request. */
    private final Map<Long, NodeId> manual = new TreeMap<>();
    private Epoch epoch = Epoch.NONE;
    private long asks;
    private boolean leaving;

    Fenced(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        core = new FenceDomain(node.machine().id(), policy(node.config()));
        cman = node.cmand().orElseThrow().connect(process, this::heard, () -> {
            node.say("fenced", "lost cmand");
            process.end();
        });
        cman.tell(new CmanRequest.Subscribe(true));
        awaitQuiet();
        on(new FenceEvent.Recalled((int) node.machine().disk().getOrDefault(MEMORY, 0)));
        process.at(node.now(), () -> on(new FenceEvent.JoinAsked(++asks)));
        node.site().config().nodes().stream().map(one -> new NodeId(one.id()))
                .filter(id -> !id.equals(node.machine().id())).forEach(this::check);
    }

    /** Reads the cluster.conf that is in force on its node then. */
    void reconfigure(Duration later) {
        process.at(node.now().plus(later), () -> on(new FenceEvent.PolicyRead(policy(node.config()))));
    }

    private void awaitQuiet() {
        cman.ask(new CmanRequest.AwaitQuiet(), reply -> {
            if (reply instanceof CmanReply.Quiet(var silent)) {
                on(new FenceEvent.FellSilent(new NodeName(silent)));
            }
            awaitQuiet();
        });
    }

    /** Measures how fast a node's fence device is; twice the time, as the daemon's own checks do. */
    private void check(NodeId other) {
        var began = node.now();
        node.site().fences().ask(process, other, power -> {
            if (power != Power.UNKNOWN) {
                measured.put(node.site().node(other).machine().name(), began.until(node.now()).multipliedBy(2));
                on(new FenceEvent.DevicesChecked(measured));
            }
        });
    }

    private static FencePolicy policy(ClusterConfig config) {
        var nodes = config.nodes().stream().map(one -> new FencePolicy.Node(
                new NodeId(one.id()), new NodeName(one.name()), one.methods().size())).toList();
        var fence = config.fence();
        boolean written = config.root().child("fence_daemon").flatMap(f -> f.attribute("race_delay")).isPresent();
        return new FencePolicy(fence.postJoinDelay(), fence.postFailDelay(), fence.overrideTime(),
                written ? Optional.of(fence.raceDelay()) : Optional.empty(), config.totem().token().dividedBy(2),
                config.totem().token(), config.cman().twoNode(), nodes, List.of());
    }

    SimulatedProcess process() {
        return process;
    }

    /** rgmanager says how many services run here. */
    void servicesRunning(int count) {
        process.at(node.now(), () -> on(new FenceEvent.ServicesCounted(count)));
    }

    /** {@code fence_ack_manual}. */
    void acknowledge(NodeName victim) {
        on(new FenceEvent.Acknowledged(++asks, victim, "caretaker"));
    }

    /** {@code fence_node}. */
    void fenceManually(Machine target) {
        manual.put(++asks, target.id());
        on(new FenceEvent.OperationAsked(asks, target.name()));
    }

    private void answered(long ask, FenceReply reply) {
        var target = manual.remove(ask);
        if (target != null && reply instanceof FenceReply.Granted) {
            node.site().fences().run(process, target, 1,
                    (success, _) -> on(new FenceEvent.OperationOver(ask, success)));
        }
    }

    /** {@code fence_tool leave}, then the daemon's end. */
    void leaveAndEnd() {
        leaving = true;
        process.at(node.now(), () -> on(new FenceEvent.LeaveAsked(++asks)));
    }

    private void heard(CmanEvent event) {
        switch (event) {
            case CmanEvent.EpochInstalled(var installed) -> {
                epoch = installed;
                on(new FenceEvent.EpochInstalled(installed));
                var self = installed.member(node.machine().id());
                if (leaving && self.filter(one -> one.isIn(DomainView.GROUP)).isEmpty()) {
                    process.end();
                }
            }
            case CmanEvent.Delivered(var to, var sentIn, var from, var payload) when to.equals(DomainView.GROUP) ->
                    on(new FenceEvent.Heard(sentIn, from, (FenceMessage) node.site().unpack(payload)));
            case CmanEvent.Delivered _, CmanEvent.ConfigurationActive _ -> { }
            case CmanEvent.NodeFenced(var victim, var name, var through, var how, var by) -> on(new FenceEvent.Settled(
                    victim, name, through, how, by, node.wallMillis()));
            case CmanEvent.ShutdownAsked(var attempt, _) -> on(new FenceEvent.ShutdownAsked(attempt));
        }
    }

    private void on(FenceEvent event) {
        if (!process.isAlive()) {
            return;
        }
        process.each(core.on(event, node.now()), effect -> {
            if (effect.weight() != FenceEffect.Weight.DEBUG) {
                node.say("fenced", effect.line());
            }
            carryOut(effect);
        });
    }

    private int devices(FenceEffect.RunMethod run) {
        return node.site().config().node(run.victim().name()).map(one -> one.methods().get(run.level() - 1))
                .map(method -> (int) method.devices().stream().map(device -> device.name()).distinct().count())
                .orElse(1);
    }

    private void carryOut(FenceEffect effect) {
        switch (effect) {
            case FenceEffect.RunMethod run -> {
                if (!epoch.quorate()) {
                    throw new AssertionError(node.machine() + " cuts off " + run.victim() + " without quorum");
                }
                var target = node.site().machineOf(run.victim());
                // After a pause, the next queued event may stop the agent before it has run at all.
                process.at(node.now().plus(AGENT_START), () -> {
                    if (agents.containsKey(run.attempt())) {
                        node.site().world().fencing(node.machine().id(), target);
                    }
                });
                agents.put(run.attempt(), node.site().fences().run(process, target, devices(run),
                        (success, result) -> {
                            agents.remove(run.attempt());
                            on(new FenceEvent.MethodEnded(run.attempt(), success, result));
                        }));
            }
            case FenceEffect.AskPower ask -> node.site().fences().ask(process, node.site().machineOf(ask.victim()),
                    power -> on(new FenceEvent.PowerTold(ask.attempt(), power)));
            case FenceEffect.ReportOff(var silent) -> cman.tell(new CmanRequest.ReportOff(silent.name()));
            case FenceEffect.SwitchOn(_, var victim) ->
                    node.site().fences().switchOn(process, node.site().machineOf(victim));
            case FenceEffect.Remember(var times) -> node.machine().disk().put(MEMORY, times);
            case FenceEffect.StopMethod stop -> {
                var agent = agents.remove(stop.attempt());
                if (agent != null) {
                    agent.end();
                }
            }
            case FenceEffect.ReportFenced report -> cman.tell(new CmanRequest.ReportFenced(
                    report.node(), report.through(), report.how()));
            case FenceEffect.Say(var word) -> cman.tell(new CmanRequest.Send(
                    DomainView.GROUP, epoch.number(), 0, node.site().pack(word)));
            case FenceEffect.SayConfirmed(var word) -> cman.tell(new CmanRequest.SendConfirmed(
                    DomainView.GROUP, epoch.number(), node.site().pack(word)));
            case FenceEffect.WakeAt(var when) -> process.at(when, () -> on(new FenceEvent.TimePassed()));
            case FenceEffect.JoinGroup _ -> cman.tell(new CmanRequest.JoinGroup(DomainView.GROUP, false));
            case FenceEffect.LeaveGroup _ -> cman.tell(new CmanRequest.LeaveGroup(DomainView.GROUP));
            case FenceEffect.AnswerShutdown(var attempt, var yes) ->
                    cman.tell(new CmanRequest.AnswerShutdown(attempt, yes));
            case FenceEffect.Answer(var ask, var reply) -> answered(ask, reply);
            case FenceEffect.Refuse _, FenceEffect.Waiting _, FenceEffect.Deferred _,
                    FenceEffect.Helpless _, FenceEffect.MethodFailed _, FenceEffect.AllFailed _,
                    FenceEffect.Silent _ -> { }
        }
    }
}
