package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.fencing.Switching;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/**
 * Power switches that really cut machines off, and the agents that use them: each as fast as it is, failing at times,
 * and never lying unless they are told to.
 */
public final class FenceDevices {
    private static final Duration QUICKEST = Duration.ofMillis(100);
    private static final Duration SLOWEST = Duration.ofMillis(1200);
    private static final Duration AT_ONCE = Duration.ofMillis(40);
    private static final Duration OFF_LEAST = Duration.ofMillis(300);
    private static final Duration OFF_MOST = Duration.ofSeconds(4);
    /** How long an agent tries to reach a device that does not answer. */
    private static final Duration NO_ANSWER = Duration.ofSeconds(5);

    private final World world;
    private final Chance chance;
    /** How long a login takes at each machine's device. */
    private final SortedMap<NodeId, Duration> logins = new TreeMap<>();
    /** How long each machine's device needs from an order until the power is gone; no time if it is not listed. */
    private final SortedMap<NodeId, Duration> switchings = new TreeMap<>();
    /** Machines whose device has power only while they have. */
    private final SortedSet<NodeId> fedByTheirNode = new TreeSet<>();
    /** Whom each machine's agents do not reach. */
    private final SortedMap<NodeId, SortedSet<NodeId>> cutOffFrom = new TreeMap<>();
    /** For each machine, its methods that say "off" whatever it does and cannot switch it; 1 is the first. */
    private final SortedMap<NodeId, List<Integer>> denying = new TreeMap<>();
    /** For each machine, the method that has the wrong plug. */
    private final SortedMap<NodeId, Integer> miswired = new TreeMap<>();
    /** The boot in which each machine was last suspended. It has that memory until it boots again. */
    private final SortedMap<NodeId, Integer> suspendedIn = new TreeMap<>();
    /** The virtual machines, each with the boot that its hypervisor holds saved; 0 for none. */
    private final SortedMap<NodeId, Integer> savedIn = new TreeMap<>();
    private Duration late = Duration.ZERO;
    private int failurePermille;
    private boolean lying;
    /** The outages of the devices' network that have not ended yet. */
    private int outages;

    FenceDevices(World world) {
        this.world = world;
        chance = world.chance().branch();
    }

    /** From now on, so many of a thousand attempts fail. */
    public void failing(int permille) {
        failurePermille = permille;
    }

    /** From now on, logins take next to no time, so that answers come long before a token timeout is over. */
    public void answerAtOnce() {
        world.machines().forEach(machine -> logins.put(machine.id(), chance.between(Duration.ZERO, AT_ONCE)));
    }

    /** From now on, agents say that it worked and do nothing: what a cluster cannot survive. */
    public void lie() {
        lying = true;
    }

    /** From now on, this method switches a spare outlet and reports success. With {@link #deny}, the outlet is off. */
    public void miswire(NodeId node, int level) {
        miswired.put(node, level);
    }

    /** From now on, power goes so much later than a question to the device would let expect. */
    public void cutLate(Duration later) {
        late = later;
    }

    /**
     * From now on, a machine's device carries an order out up to this time later, even if the node that gave it has
     * died meanwhile. Its status queries are as fast as before.
     */
    public void switchWithin(NodeId node, Duration most) {
        switchings.put(node, most);
    }

    /** The device of this machine goes down with it, as a service processor without standby power does. */
    public void feedByItsNode(NodeId node) {
        fedByTheirNode.add(node);
    }

    /** From now on, agents on one machine do not reach the device of another. */
    public void unreachable(NodeId from, NodeId victim) {
        cutOffFrom.computeIfAbsent(from, _ -> new TreeSet<>()).add(victim);
    }

    /** Takes all devices off the network, and returns the action that brings them back. */
    public Runnable disconnect() {
        outages++;
        return () -> outages--;
    }

    /**
     * Makes a method say "off" of a machine and fail to switch it, like a hypervisor on which it does not run. Returns
     * the action that ends this.
     */
    public Runnable deny(NodeId node, int level) {
        var levels = denying.computeIfAbsent(node, _ -> new ArrayList<>());
        levels.add(level);
        return () -> levels.remove(Integer.valueOf(level));
    }

    /**
     * Suspends a running machine. Nothing runs on it and its devices say "off", but their "on" would resume it. A
     * person who switches it on discards its memory first.
     */
    public void suspend(NodeId node) {
        suspendedIn.put(node, world.machine(node).boots());
        world.machine(node).powerOff();
    }

    /**
     * A hypervisor saves a running machine, and is its fence device from now on. The machine stands still with all that
     * it holds. The device says "off", its "off" does nothing, and its "on" resumes the machine.
     */
    public void save(NodeId node) {
        if (!isSaved(node)) {
            savedIn.put(node, world.machine(node).boots());
            world.machine(node).pause();
        }
    }

    /** Resumes a machine, if its saved memory still exists. */
    public void restore(NodeId node) {
        if (isSaved(node)) {
            savedIn.put(node, 0);
            world.trace().say("power", world.machine(node) + " is resumed");
            world.machine(node).resume();
        }
    }

    private boolean isSaved(NodeId node) {
        return world.machine(node).isOn() && savedIn.getOrDefault(node, 0) == world.machine(node).boots();
    }

    private boolean denies(NodeId node, int level) {
        return denying.getOrDefault(node, List.of()).contains(level);
    }

    private boolean answers(NodeId from, NodeId victim) {
        return outages == 0 && !cutOffFrom.getOrDefault(from, new TreeSet<>()).contains(victim)
                && (world.machine(victim).isOn() || !fedByTheirNode.contains(victim));
    }

    private Duration login(NodeId victim) {
        return logins.computeIfAbsent(victim, _ -> chance.between(QUICKEST, SLOWEST));
    }

    /**
     * One run of a method.
     *
     * @param level   of the method; 1 is the first
     * @param devices how many feed the machine by this method
     * @param hold    if present, the machine is left off; it is told the boot that the agents have ended
     * @param ifOff   whether the run fails unless the device says "off" first
     */
    record Order(NodeId victim, int level, int devices, Optional<IntConsumer> hold, boolean ifOff) {}

    /**
     * How a run ended.
     *
     * @param cutRunning whether it has ended a boot of the machine
     */
    record Result(boolean success, boolean cutRunning, String line) {}

    /**
     * Runs the agents of a method, one device after the other; power goes with the last.
     *
     * @param by the process whose child they are; they end with its machine, not with it
     */
    SimulatedProcess run(SimulatedProcess by, Order order, Consumer<Result> result) {
        var agent = by.machine().start("fence-agent");
        var victim = order.victim();
        var login = login(victim);
        if (!answers(by.machine().id(), victim)) {
            end(agent, by, NO_ANSWER, () -> result.accept(failure("the fence device does not answer")));
        } else if (miswired.getOrDefault(victim, 0) == order.level()) {
            end(agent, by, login.multipliedBy(2), () -> result.accept(new Result(true, false, "agent succeeded")));
        } else if (denies(victim, order.level())) {
            end(agent, by, login.multipliedBy(2), () -> result.accept(failure("the fence device does not know it")));
        } else if (order.ifOff() && world.machine(victim).isOn() && !isSaved(victim)) {
            end(agent, by, login, () -> result.accept(failure("the fence device says that it is on")));
        } else {
            switchOff(agent, by, order, result);
        }
        return agent;
    }

    private static Result failure(String line) {
        return new Result(false, false, line);
    }

    private void switchOff(SimulatedProcess agent, SimulatedProcess by, Order order, Consumer<Result> result) {
        var target = world.machine(order.victim());
        var login = login(order.victim());
        var each = login.plus(chance.between(Duration.ZERO, login));
        // The status query comes first.
        var orderAfter = login.plus(each.multipliedBy(Math.max(1, order.devices()))).plus(late);
        boolean fails = chance.permille(failurePermille);
        boolean cuts = !fails || chance.permille(300);
        boolean returns = chance.permille(900);
        var off = chance.between(OFF_LEAST, OFF_MOST);
        var switching = target.isOn() && !isSaved(target.id()) ? switching(target.id()) : Duration.ZERO;
        var cutRunning = new AtomicBoolean();
        int bootOfSender = by.machine().boots();
        Runnable cut = () -> {
            boolean wasOn = cutPower(target, by.machine(), bootOfSender);
            cutRunning.set(wasOn);
            if (returns && agent.isAlive()
                    && Switching.of(wasOn ? State.ON : State.OFF, order.devices() <= 1) != Switching.OFF_ONLY) {
                int boot = target.boots();
                order.hold().ifPresentOrElse(held -> held.accept(boot),
                        () -> world.time().after(off, () -> switchOn(by.machine(), target, boot)));
            }
        };
        if (cuts && !lying) {
            agent.at(world.time().now().plus(orderAfter), () -> obey(target, switching, cut));
        }
        agent.at(world.time().now().plus(orderAfter).plus(switching).plus(login), () -> {
            if (!fails && !lying && Switching.leavesMemory(savedIn.containsKey(target.id()), cutRunning.get())) {
                discardMemory(agent, by, target, result);
            } else {
                finish(agent, by, () -> result.accept(
                        new Result(!fails, cutRunning.get(), fails ? "agent failed" : "agent succeeded")));
            }
        });
    }

    private Duration switching(NodeId node) {
        var most = switchings.getOrDefault(node, Duration.ZERO);
        return most.isZero() ? most : chance.between(most.multipliedBy(3).dividedBy(4), most);
    }

    private void obey(Machine target, Duration switching, Runnable cut) {
        if (switching.isZero()) {
            cut.run();
            return;
        }
        // Nothing takes the order back, so a node that rejoins meanwhile is not healthy yet.
        world.happened(new WorldEvent.Disturbed(List.of(target.id()), world.time().now().plus(switching)));
        world.time().after(switching, cut);
    }

    /** Returns whether the machine ran. */
    private boolean cutPower(Machine target, Machine by, int bootOfSender) {
        if (!target.isOn() || isSaved(target.id())) {
            return false;
        }
        world.trace().say("power", "of " + target + " is cut by " + by);
        world.happened(new WorldEvent.PowerCut(target.id(), target.boots(), by.id(), bootOfSender));
        target.powerOff();
        return true;
    }

    /** Runs "on" and then "off". The machine runs in between, and goes on if the agents end early. */
    private void discardMemory(SimulatedProcess agent, SimulatedProcess by, Machine target, Consumer<Result> result) {
        var login = login(target.id());
        var switching = switching(target.id());
        agent.at(world.time().now().plus(login), () -> {
            restore(target.id());
            target.powerOn();
            int bootOfSender = by.machine().boots();
            agent.at(world.time().now().plus(login.multipliedBy(2)).plus(late), () -> obey(target, switching, () -> {
                boolean ran = cutPower(target, by.machine(), bootOfSender);
                end(agent, by, login, () -> result.accept(ran ? new Result(true, false, "agent succeeded")
                        : failure("it was off again by itself")));
            }));
        });
    }

    /** Runs the agent that switches on a machine which has been held off since this boot ended. */
    void release(SimulatedProcess by, NodeId victim, int boot) {
        var agent = by.machine().start("fence-agent");
        agent.at(world.time().now().plus(login(victim)), () -> {
            agent.end();
            if (answers(by.machine().id(), victim)) {
                switchOn(by.machine(), world.machine(victim), boot);
            }
        });
    }

    private void switchOn(Machine by, Machine target, int boot) {
        if (target.boots() != boot) {
            return;
        }
        if (suspendedIn.getOrDefault(target.id(), -1) == boot) {
            world.happened(new WorldEvent.Resumed(target.id(), by.id()));
        }
        target.powerOn();
    }

    /** Asks a machine's first method whether it is off, which changes nothing. */
    void ask(SimulatedProcess by, NodeId victim, Consumer<Power> answer) {
        var agent = by.machine().start("fence-agent");
        if (!answers(by.machine().id(), victim) || chance.permille(failurePermille)) {
            end(agent, by, NO_ANSWER, () -> answer.accept(Power.UNKNOWN));
            return;
        }
        // Some devices say how it was when they were asked, and it may be otherwise by then.
        boolean early = chance.permille(300);
        var before = power(victim);
        boolean wasOn = world.machine(victim).isOn();
        end(agent, by, login(victim), () -> {
            var said = early ? before : power(victim);
            if (said == Power.OFF) {
                world.happened(new WorldEvent.CalledOff(victim, by.machine().id(),
                        early ? wasOn : world.machine(victim).isOn()));
            }
            answer.accept(said);
        });
    }

    private Power power(NodeId node) {
        return world.machine(node).isOn() && !isSaved(node) && !denies(node, 1) ? Power.ON : Power.OFF;
    }

    private void end(SimulatedProcess agent, SimulatedProcess by, Duration after, Runnable then) {
        agent.at(world.time().now().plus(after), () -> finish(agent, by, then));
    }

    private void finish(SimulatedProcess agent, SimulatedProcess by, Runnable then) {
        agent.end();
        by.at(world.time().now(), then);
    }
}
