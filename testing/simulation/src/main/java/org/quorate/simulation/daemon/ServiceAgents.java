package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** The agents of resources: what they start really runs, also if they say that they failed. */
public final class ServiceAgents {
    static final int FAILED = 1;
    static final int NOT_RUNNING = 7;
    static final int MISPLACED = 160;

    private static final String AGENT = "agent";
    private static final Duration SHORTEST_HANG = Duration.ofSeconds(20);
    private static final Duration LONGEST_HANG = Duration.ofSeconds(50);
    private static final int STAYED = 150;

    private final World world;
    private final RunningResources resources;
    private final Chance chance;
    private final Databases databases;
    private final SloppyStops sloppyStops;
    private final Applications applications;
    private final FalseAnswers falseAnswers = new FalseAnswers();
    private final SortedMap<String, SortedSet<NodeId>> broken = new TreeMap<>();
    private final List<SimulatedProcess> changing = new ArrayList<>();
    private final List<Running> calls = new ArrayList<>();
    private final List<HeldCalls> holds = new ArrayList<>();
    /** Until when each node can launch no agent. */
    private final SortedMap<NodeId, Moment> shortages = new TreeMap<>();
    private Duration longest = Duration.ofMillis(300);
    private final List<Watcher> watchers = new ArrayList<>();
    private boolean lying;
    private boolean blind;
    private boolean straysSpared;
    private int failurePermille;
    private int slowPermille;
    private int hangingPermille;

    /** Who is told of each call before it does anything. */
    @FunctionalInterface
    public interface Watcher {
        /** An agent is to do something with a resource of a service on a node. */
        void told(NodeId node, String service, String resource, String operation);
    }

    /** What an agent does to what. */
    private record Use(NodeId node, String service, String resource, String operation, boolean real, boolean probe) {}

    /** A call that has not ended. */
    private record Running(SimulatedProcess by, ServiceName service, Runnable cancel) {}

    ServiceAgents(World world, RunningResources resources) {
        this.world = world;
        this.resources = resources;
        chance = world.chance().branch();
        databases = new Databases(world, resources);
        sloppyStops = new SloppyStops(world, resources);
        applications = new Applications(world, resources);
    }

    public Applications applications() {
        return applications;
    }

    public SloppyStops sloppyStops() {
        return sloppyStops;
    }

    public Databases databases() {
        return databases;
    }

    public FalseAnswers falseAnswers() {
        return falseAnswers;
    }

    /** Has somebody told of all calls from now on. */
    public void watch(Watcher watcher) {
        watchers.add(watcher);
    }

    /** From now on, so many of a thousand operations fail and so many take long. */
    public void failing(int permille, int slow) {
        failurePermille = permille;
        slowPermille = slow;
    }

    /** From now on, so many of a thousand operations hang: until they are killed, or for longer than anybody likes. */
    public void hanging(int permille) {
        hangingPermille = permille;
    }

    /** From now on, this operation on this resource hangs on every node, until the result releases it. */
    public HeldCalls hold(String resource, String operation) {
        holds.add(new HeldCalls(resource, operation));
        return holds.getLast();
    }

    /** From now on, starting this resource on this node fails each time. */
    public void breakStart(NodeId node, String resource) {
        broken.computeIfAbsent(resource, _ -> new TreeSet<>()).add(node);
    }

    /** From now on, nothing fails each time. */
    public void mend() {
        broken.clear();
    }

    /** From now on, agents say that all is well whatever they find. */
    public void claimHealth() {
        lying = true;
    }

    /** From now on, probes find nothing. */
    public void blindProbes() {
        blind = true;
    }

    /** From now on, what a killed rgmanager ran goes on beside what the next one runs. */
    public void spareStrays() {
        straysSpared = true;
    }

    /** From now on, agents need only so long, at most. */
    public void taking(Duration atMost) {
        longest = atMost;
    }

    /** A node's calls begin no sooner than this, as when the daemon has to try their launch again and again. */
    public void postponeLaunches(NodeId node, Moment until) {
        shortages.put(node, until);
    }

    private Duration untilLaunch(NodeId node) {
        var now = world.time().now();
        return Optional.ofNullable(shortages.get(node)).filter(now::isBefore).map(now::until).orElse(Duration.ZERO);
    }

    /**
     * Runs an agent.
     *
     * @param manager whose child it is; it goes on when that ends, and ends with the machine
     * @param exit is told how it ended, if the process lives to see it
     */
    void run(Rgmanager manager, ServiceName name, RunAgent call, Consumer<AgentEnded> exit) {
        var by = manager.process();
        if (call.isHealthCheck()) {
            boolean passes = applications.answer(by.machine().id(), name, call);
            by.at(world.time().now().plus(Duration.ofMillis(passes ? 5 : 1000)),
                    () -> exit.accept(new AgentEnded(name, call.node(), passes ? 0 : FAILED)));
            return;
        }
        String caller = Probes.serviceOf(name).text();
        String service = call.isProbe() && call.type().equals("db")
                ? ServiceSettings.instanceName(caller, by.machine().id().number()) : caller;
        boolean check = List.of("status", "monitor", "probe").contains(call.operation());
        var agent = by.machine().start(AGENT);
        if (!check) {
            changing.add(agent);
            agent.whenEnded(() -> changing.remove(agent));
        }
        var running = new Running(by, name, () -> {
            agent.end();
            by.at(world.time().now(),
                    () -> exit.accept(AgentEnded.killed(name, call.node(), AgentEnded.Cause.CANCELLED)));
        });
        calls.add(running);
        agent.whenEnded(() -> calls.remove(running));
        var use = new Use(by.machine().id(), service, call.type() + ":" + call.name(), call.operation(),
                // The agent of a service as a whole starts nothing.
                !call.type().equals("service"), call.isProbe());
        watchers.forEach(watcher -> watcher.told(use.node(), service, use.resource(), use.operation()));
        boolean fails = chance.permille(failurePermille);
        var takes = untilLaunch(use.node()).plus(duration(use));
        if (use.real() && use.operation().equals("start") && !falseAnswers.hasNamesake(use.node(), use.resource())) {
            sloppyStops.started(use.node(), use.resource());
            resources.started(use.node(), service, use.resource());
        }
        IntConsumer exits = code -> {
            agent.end();
            var ended = new AgentEnded(name, call.node(), code, "", AgentEnded.Cause.EXITED,
                    use.operation().equals("probe") && code != FAILED
                            ? falseAnswers.identity(use.node(), use.resource()) : Identity.UNKNOWN);
            by.at(world.time().now(), () -> exit.accept(ended));
        };
        Consumer<Boolean> finish = failing -> {
            if (failing || !sloppyStops.leave(by, service, call, exits)) {
                exits.accept(end(use, call, failing));
            }
        };
        if (call.type().equals("db") && (!use.probe() || isRunning(use) && !blind)) {
            databases.begin(use.node(), service, call);
            agent.at(world.time().now().plus(takes), () -> databases.useAttributes(manager, service, call,
                    () -> agent.at(world.time().now(),
                            () -> exits.accept(databases.end(use.node(), service, call, end(use, call, fails))))));
        } else {
            holds.stream().filter(held -> held.covers(use.resource(), use.operation())).findFirst().ifPresentOrElse(
                    held -> held.add(agent, finish),
                    () -> agent.at(world.time().now().plus(takes), () -> finish.accept(fails)));
        }
        if (!call.timeout().isZero()) {
            by.at(world.time().now().plus(call.timeout()), () -> {
                if (agent.isAlive()) {
                    agent.end();
                    failed(use);
                    exit.accept(AgentEnded.killed(name, call.node(), AgentEnded.Cause.TIMED_OUT));
                }
            });
        }
    }

    /** Kills the call that a process runs for a service, if there is one. */
    void cancel(SimulatedProcess by, ServiceName service) {
        calls.stream().filter(call -> call.by().equals(by) && call.service().equals(service)).findFirst()
                .ifPresent(call -> call.cancel().run());
    }

    private Duration duration(Use use) {
        if (hangingPermille > 0 && chance.permille(hangingPermille)) {
            var hang = chance.between(SHORTEST_HANG, LONGEST_HANG);
            if (use.operation().equals("stop")) {
                // The fault lasts as long as the call. rgmanager ends other calls that hold up an emergency stop, but a
                // stop that hangs rightly gets the node rebooted.
                world.happened(new WorldEvent.Disturbed(List.of(use.node()), world.time().now().plus(hang)));
            }
            return hang;
        }
        return chance.permille(slowPermille) ? chance.between(Duration.ofSeconds(1), Duration.ofSeconds(12))
                : chance.between(Duration.ofMillis(3), longest);
    }

    /** Whether an agent starts, stops or moves something there just now. */
    public boolean isChanging(Machine machine) {
        return changing.stream().anyMatch(agent -> agent.machine().equals(machine));
    }

    /** A new rgmanager kills what the one before it ran and did not live to see end. */
    void endStray(Machine machine) {
        if (straysSpared) {
            return;
        }
        for (var agent = machine.process(AGENT); agent.isPresent(); agent = machine.process(AGENT)) {
            world.trace().say(machine.toString(), "a stray agent is killed");
            agent.get().end();
        }
    }

    private int end(Use use, RunAgent call, boolean fails) {
        if (use.probe() && blind) {
            return NOT_RUNNING;
        }
        var untrue = fails || isRunning(use) ? OptionalInt.empty()
                : falseAnswers.exitCode(use.node(), use.resource(), use.operation());
        int code = untrue.orElseGet(() -> carryOut(use, call, fails));
        if (code != 0) {
            failed(use);
        }
        return code;
    }

    private int carryOut(Use use, RunAgent call, boolean fails) {
        return switch (use.operation()) {
            case "probe" -> fails ? FAILED : search(use);
            case "start" -> {
                // It runs by now at the latest, whatever has been done to it meanwhile.
                if (use.real() && !fails && !isBroken(use)) {
                    resources.started(use.node(), use.service(), use.resource());
                }
                yield fails || isBroken(use) ? FAILED : 0;
            }
            case "stop" -> {
                if (!fails) {
                    resources.stopped(use.node(), use.service(), use.resource());
                }
                yield fails ? FAILED : 0;
            }
            // Who fails does not know either that it does not run.
            case "status", "monitor" -> fails ? FAILED : use.real() && !lying && !isRunning(use) ? NOT_RUNNING : 0;
            case "migrate" -> fails ? STAYED : migrate(use, call.arguments().getFirst());
            default -> fails ? FAILED : 0;
        };
    }

    private int search(Use use) {
        if (resources.isRunning(use.node(), RunningResources.OUTSIDE, use.resource())) {
            return MISPLACED;
        }
        return isRunning(use) ? 0 : NOT_RUNNING;
    }

    private int migrate(Use use, String target) {
        if (!isRunning(use)) {
            return NOT_RUNNING;
        }
        var there = world.machines().stream().filter(one -> one.name().name().equals(target)).findFirst().orElseThrow();
        if (!there.isOn()) {
            return STAYED;
        }
        resources.moved(use.node(), there.id(), use.service(), use.resource());
        return 0;
    }

    private boolean isRunning(Use use) {
        return resources.isRunning(use.node(), use.service(), use.resource());
    }

    private boolean isBroken(Use use) {
        return broken.getOrDefault(use.resource(), new TreeSet<>()).contains(use.node());
    }

    /** A probe that finds nothing has not failed, and must not excuse what becomes of the service. */
    private void failed(Use use) {
        if (!use.probe()) {
            world.happened(new WorldEvent.AgentFailed(use.node(), use.service(), use.resource(), use.operation()));
        }
    }
}
