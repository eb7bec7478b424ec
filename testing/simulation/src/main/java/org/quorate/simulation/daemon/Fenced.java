package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fenced.core.FenceDomain;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.Disproof;
import org.quorate.fencing.HoldOff;
import org.quorate.fencing.StatusCheck;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.FencingBegun;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.UnheardNode;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;

/** fenced: the fence domain core with agents that use simulated power switches. */
final class Fenced {
    private static final Duration AGENT_START = Duration.ofMillis(1);
    /** The name on the disk of what fenced recalls at its start. */
    private static final String MEMORY = "fenced.memory";

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final FenceDomain core;
    private final CmanLink cman;
    private final Map<Long, SimulatedProcess> agents = new TreeMap<>();
    /** The times until the order, by the latest check of each node. */
    private final SortedMap<NodeName, List<MethodTime>> orders = new TreeMap<>();
    /** The node that each waiting fence_node is about, by the number of its request. */
    private final Map<Long, NodeId> manual = new TreeMap<>();
    /** The machines that are held off, each with the boot that this node's agents ended. */
    private final Map<NodeName, Integer> held = new TreeMap<>();
    private final OldCmands oldCmands;
    private Epoch epoch = Epoch.NONE;
    private long asks;
    private boolean leaving;

    Fenced(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        oldCmands = new OldCmands(node);
        core = new FenceDomain(node.machine().id(), FencePolicy.of(node.config()));
        cman = node.cmand().orElseThrow().connectWatched(process, this::heard, () -> {
            node.say("fenced", "lost cmand");
            process.end();
        }, _ -> Pulse.Waits.NONE);
        cman.tell(new CmanRequest.Subscribe(true));
        awaitQuiet();
        on(stored());
        process.at(node.now(), () -> on(new FenceEvent.JoinAsked(++asks)));
        node.config().nodes().stream().map(one -> new NodeName(one.name()))
                .filter(name -> !name.equals(node.machine().name())).forEach(this::check);
    }

    private FenceEvent.Recalled stored() {
        return (FenceEvent.Recalled) node.machine().disk()
                .getOrDefault(MEMORY, new FenceEvent.Recalled(0, new TreeMap<>(), List.of(), List.of()));
    }

    /** Reads the cluster.conf that is in force on its node then. */
    void reconfigure(Duration later) {
        process.at(node.now().plus(later), () -> on(new FenceEvent.PolicyRead(FencePolicy.of(node.config()))));
    }

    private void awaitQuiet() {
        cman.ask(new CmanRequest.AwaitQuiet(), reply -> {
            if (reply instanceof CmanReply.Quiet(var silent)) {
                on(new FenceEvent.FellSilent(new NodeName(silent)));
            }
            awaitQuiet();
        });
    }

    /** The routine check of a node. All of its methods answer as fast as the first. */
    private void check(NodeName other) {
        if (node.site().config().node(other.name()).isEmpty()) {
            return;
        }
        policyOf(other).filter(one -> one.methods() > 0).ifPresent(one -> {
            var began = node.now();
            ask(other, power -> {
                on(new FenceEvent.MethodChecked(other, one.firstMethod(), power));
                var needed = power == Power.UNKNOWN ? StatusCheck.UNTIMED_ORDER
                        : began.until(node.now()).multipliedBy(StatusCheck.QUERIES_PER_ORDER);
                orders.put(other, one.switching().values().stream()
                        .map(method -> new MethodTime(other.name(), method, needed.toMillis())).toList());
                on(new FenceEvent.DevicesChecked(orders.values().stream().flatMap(List::stream).toList()));
            });
        });
    }

    private Optional<FencePolicy.Node> policyOf(NodeName other) {
        return FencePolicy.of(node.config()).node(other);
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
            node.site().fences().run(process, new FenceDevices.Order(target, 1, 1, Optional.empty(), false),
                    result -> on(new FenceEvent.OperationOver(ask, result.success())));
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
                var before = epoch.names();
                epoch = installed;
                oldCmands.follow(installed);
                installed.names().forEach(held::remove);
                on(new FenceEvent.EpochInstalled(installed));
                installed.names().stream().filter(name -> !before.contains(name) && !name.equals(node.machine().name()))
                        .forEach(this::check);
                var self = installed.member(node.machine().id());
                if (leaving && self.filter(one -> one.isIn(DomainView.GROUP)).isEmpty()) {
                    process.end();
                } else if (leaving) {
                    // It is refused until an epoch shows that rgmanager has left.
                    on(new FenceEvent.LeaveAsked(++asks));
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

    private void run(FenceEffect.RunMethod run) {
        if (!epoch.mayFence()) {
            throw new AssertionError(node.machine() + " cuts off " + run.victim() + " without quorum");
        }
        FencingBegun.in(epoch).ifPresent(cman::tell);
        var method = policyOf(run.victim()).map(one -> one.switching().get(run.level()));
        if (method.filter(core.disprovedMethods(run.victim())::contains).isPresent()) {
            process.at(node.now(), () -> on(new FenceEvent.MethodEnded(run.attempt(), false, "not run again")));
            return;
        }
        var target = node.site().machineOf(run.victim());
        // After a pause, the next queued event may stop the agent before it has run at all.
        process.at(node.now().plus(AGENT_START), () -> {
            if (agents.containsKey(run.attempt())) {
                node.site().world().fencing(node.machine().id(), target);
            }
        });
        Optional<IntConsumer> hold = run.holdOff() == HoldOff.NO ? Optional.empty()
                : Optional.of(boot -> held.put(run.victim(), boot));
        var began = node.now();
        var order = new FenceDevices.Order(target, run.level(), devices(run), hold, run.ifOff());
        Consumer<FenceDevices.Result> ended = result -> {
            agents.remove(run.attempt());
            on(new FenceEvent.MethodEnded(run.attempt(), result.success(), result.line()));
            method.filter(_ -> result.success() && result.cutRunning()).ifPresent(timed -> on(new FenceEvent
                    .MethodTimed(new MethodTime(run.victim().name(), timed, began.until(node.now()).toMillis()))));
        };
        agents.put(run.attempt(), storageMethod(run.victim(), run.level())
                .map(storage -> node.site().reservations().remove(process, storage, target, ended))
                .orElseGet(() -> node.site().fences().run(process, order,
                        result -> witness(run.victim(), method, result, ended))));
    }

    /** A success fails after all if the victim's old cmand outlasts it. */
    private void witness(NodeName victim, Optional<String> method, FenceDevices.Result result,
            Consumer<FenceDevices.Result> ended) {
        if (!result.success() || !oldCmands.answers(victim)) {
            ended.accept(result);
            return;
        }
        process.at(node.now().plus(Disproof.AFTER_SUCCESS), () -> {
            boolean runs = oldCmands.answers(victim);
            method.filter(_ -> runs).ifPresent(one -> on(new FenceEvent.MethodDisproved(victim, one)));
            ended.accept(runs ? new FenceDevices.Result(false, false, "its cmand still answers") : result);
        });
    }

    private Optional<FenceMethod> storageMethod(NodeName victim, int level) {
        return node.config().node(victim.name()).stream().flatMap(one -> one.methods().stream()).skip(level - 1L)
                .limit(1).filter(Reservations::areUsedBy).findAny();
    }

    /** The status query of a node's first method. */
    private void ask(NodeName other, Consumer<Power> answer) {
        var machine = node.site().machineOf(other);
        if (storageMethod(other, 1).isPresent()) {
            node.site().reservations().ask(process, machine, present -> answer.accept(present ? Power.ON : Power.OFF),
                    () -> answer.accept(Power.UNKNOWN));
        } else {
            node.site().fences().ask(process, machine, answer);
        }
    }

    private void store(int cutUnheard, SortedMap<NodeName, String> confirmed, List<MethodTime> times) {
        node.machine().disk().put(MEMORY, new FenceEvent.Recalled(cutUnheard, confirmed, times, stored().unheard()));
    }

    private void carryOut(FenceEffect effect) {
        switch (effect) {
            case FenceEffect.RunMethod run -> run(run);
            case FenceEffect.SwitchOn(var name) -> Optional.ofNullable(held.remove(name))
                    .ifPresent(boot -> node.site().fences().release(process, node.site().machineOf(name), boot));
            case FenceEffect.LeaveOff(var names) -> names.forEach(held::remove);
            case FenceEffect.AskPower ask ->
                    ask(ask.victim(), power -> on(new FenceEvent.PowerTold(ask.attempt(), power)));
            case FenceEffect.ReportOff(var silent) -> cman.tell(new CmanRequest.ReportOff(silent.name()));
            case FenceEffect.Remember(var count) -> store(count, stored().confirmed(), stored().times());
            case FenceEffect.RememberDevices(var confirmed) ->
                    store(stored().cutUnheard(), confirmed, stored().times());
            case FenceEffect.RememberUnheard(var unheard) -> node.machine().disk().put(MEMORY,
                    new FenceEvent.Recalled(stored().cutUnheard(), stored().confirmed(), stored().times(), unheard));
            case FenceEffect.RememberTimes(var times) -> store(stored().cutUnheard(), stored().confirmed(), times);
            case FenceEffect.StopMethod stop -> {
                var agent = agents.remove(stop.attempt());
                if (agent != null) {
                    agent.end();
                }
            }
            case FenceEffect.ReportFenced report -> cman.tell(new CmanRequest.ReportFenced(
                    report.node(), report.through(), report.how()));
            case FenceEffect.ReportCutOff cut
                    when node.site().reservations().breaks(Reservations.BrokenRule.SUCCESS_RELEASES) ->
                    cman.tell(new CmanRequest.ReportFenced(cut.node(), cut.through(), "agent"));
            case FenceEffect.ReportCutOff cut ->
                    node.cmand().ifPresent(one -> one.storageCut(cut.node(), cut.through()));
            case FenceEffect.ReportUnheard report -> cman.tell(new UnheardNode(report.node()).request());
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
                    FenceEffect.Silent _, FenceEffect.LeftRunning _ -> { }
        }
    }
}
