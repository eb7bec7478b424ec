package org.quorate.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.event.ClusterEvent;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.margin.Margin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a fence method, device by device in order. All must succeed; the first failure ends the run.
 *
 * <p>Several devices may be the node's redundant power supplies: all are switched off before the first is switched on
 * again, or the node would never lose power.
 *
 * <p>A node that a device calls off before it was switched stays off; see {@link Switching}. Where the node may be
 * suspended, its {@link SavedMemory} is discarded.
 */
public final class MethodRun {
    private static final Logger LOG = LoggerFactory.getLogger(MethodRun.class);
    private static final Duration BETWEEN_QUERIES = Duration.ofMillis(500);
    private static final Optional<String> OFF = Optional.of("off");

    private final String victim;
    private final List<FenceDevice> devices;
    private final MethodAgents agents;
    /** The state of each plug that this run would switch on, as found before it switched anything. */
    private final Map<FenceDevice, State> before = new LinkedHashMap<>();
    /** The keys of {@link #before}, from the moment at which this run begins to switch them. */
    private volatile List<FenceDevice> rebooting = List.of();
    /** Like {@link #rebooting}, but also where the node is held off. */
    private volatile List<FenceDevice> ordered = List.of();
    private boolean revivesOutlets;
    private Set<FenceDevice> revived = Set.of();
    private final SwitchingClock clock = new SwitchingClock();
    private boolean onlyIfOff;
    private boolean keepsMemory;
    /** The node's plugs at the hypervisors of its other methods. */
    private List<FenceDevice> elsewhere = List.of();
    /** The plugs whose success {@link #witness} can disprove. */
    private List<FenceDevice> witnessed = List.of();
    private Disproof.Witness witness = () -> false;
    private boolean disproved;
    /** What the devices have said before this run switched them. */
    private ClusterEvent.Power foundPower = ClusterEvent.Power.UNKNOWN;
    private final long beganNanos = System.nanoTime();

    /** One call of an agent; an empty action is the configured one. */
    private record Step(int device, Optional<String> action) {}

    /**
     * Prepares it.
     *
     * @param victim  as cluster.conf calls it
     * @param devices of the method
     * @param each    is told of each device when it is done
     */
    public MethodRun(AgentCatalogue catalogue, String victim, List<FenceDevice> devices, Consumer<DeviceResult> each) {
        this(victim, devices, new MethodAgents(catalogue, victim, devices.size(), each));
    }

    private MethodRun(String victim, List<FenceDevice> devices, MethodAgents agents) {
        this.victim = victim;
        this.devices = List.copyOf(devices);
        this.agents = agents;
    }

    /**
     * How a method ended.
     *
     * @param success whether the node is off
     * @param leftOff whether the method would have switched it on again, had it not been off already
     * @param why     one line about a failure; after a success, about a node that is not switched on, or empty
     */
    public record Outcome(boolean success, boolean leftOff, String why) {
        private static final String LEFT_OFF = "was off already and is not switched on, because it may only be"
                + " suspended; switch it on once it is sure to boot afresh and to reach all members";

        private static final String DISCARDED = "was off already, and stays off until you switch it on. It was started"
                + " for a moment, so that no saved memory is left to resume";

        private static Outcome failed(String why) {
            return new Outcome(false, false, why);
        }

        /** Tells the administrator why a fenced node does not come back, to be read after its name. */
        public Optional<String> warning() {
            return Optional.of(leftOff && why.isEmpty() ? LEFT_OFF : why).filter(line -> success && !line.isEmpty());
        }

        /** For the fence domain, without passwords. */
        public String line() {
            return success ? "success" : why;
        }
    }

    /** From now on a reboot also switches on an outlet that was off already: nothing is suspended behind it. */
    public MethodRun revivingOutlets() {
        revivesOutlets = true;
        return this;
    }

    /** From now on a reboot switches these plugs on even if they are off: an earlier order has presumably done that. */
    public void reviving(Set<FenceDevice> plugs) {
        revived = Set.copyOf(plugs);
    }

    /** The plugs that this run may have told their devices to switch off, and would switch on again; for any thread. */
    public List<FenceDevice> ordered() {
        return ordered;
    }

    /** From now on it fails unless all devices say "off" first, so that it cannot hit a running node. */
    public MethodRun onlyIfOff() {
        onlyIfOff = true;
        return this;
    }

    /** From now on it starts no machine that runs on the hypervisor of another of these methods, the node's. */
    public MethodRun among(List<FenceMethod> methods) {
        var own = devices.stream().map(FenceDevice::plug).toList();
        elsewhere = methods.stream().flatMap(method -> method.devices().stream()).map(FenceDevice::plug)
                .filter(plug -> plug.callsSuspendedOff() && !own.contains(plug)).distinct().toList();
        return this;
    }

    /**
     * From now on a method that cuts the power fails if the node still runs afterwards.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    public MethodRun witnessedBy(Disproof.Witness evidence, List<FenceDevice> unfence) {
        witness = evidence;
        witnessed = Disproof.powerDevices(devices, unfence);
        return this;
    }

    /** After the run: whether it has failed because the node ran on after the agents' success. */
    public boolean isDisproved() {
        return disproved;
    }

    /** From now on it never resumes a suspended machine, whose services may run elsewhere already. */
    public MethodRun keepingMemory() {
        keepsMemory = true;
        return this;
    }

    /** From now on the agents have this pace instead of the patient one. */
    public MethodRun at(Pace wanted) {
        agents.at(wanted);
        return this;
    }

    /**
     * After a success: how long it took at most until the node was off; empty if this run says nothing about that.
     *
     * @param knownRunning whether the caller knows that the node ran, which not every agent can tell
     */
    public Optional<Duration> took(boolean knownRunning) {
        return clock.took(knownRunning);
    }

    /**
     * This run for the record of events, once it has ended.
     *
     * @param level     1 is the node's first method
     * @param byCommand whether a command has run it, and not fenced
     */
    public ClusterEvent.FenceTried event(int level, String method, Outcome outcome, boolean byCommand) {
        return new ClusterEvent.FenceTried(victim, level, method,
                devices.stream().map(FenceDevice::name).distinct().toList(), DeviceKinds.of(devices), foundPower,
                outcome.success(), Duration.ofNanos(System.nanoTime() - beganNanos).toMillis(), byCommand,
                outcome.success() ? outcome.warning().map(line -> victim + " " + line).orElse("") : outcome.why(),
                !outcome.success() && agents.isStopped());
    }

    /** After the run: the times of the calls with which it has cut the node off, for the margins. */
    public List<Margin> times() {
        return agents.times();
    }

    /** Runs the first device alone, with this action or the configured one: for a status query or to unfence. */
    public FenceAgentProcess.End call(Optional<String> action) throws InterruptedException {
        agents.readMetadata(devices);
        return call(new Step(0, action));
    }

    /**
     * Fences the node.
     *
     * @param switchedOff the plugs that earlier runs for this failure have switched off and not on again; a run that
     *                    fails adds to them
     */
    public Outcome fence(Set<FenceDevice> switchedOff) throws InterruptedException {
        return cutOff(switchedOff, false);
    }

    /**
     * Fences the node, and leaves it off where the agents can.
     *
     * @param switchedOff the plugs that earlier runs have switched off and not on again. This run adds those that the
     *                    method would have switched on, for {@link #switchOn}
     */
    public Outcome holdOff(Set<FenceDevice> switchedOff) throws InterruptedException {
        return cutOff(switchedOff, true);
    }

    /**
     * Why a success would not mean what cluster.conf suggests; see {@link UndeclaredStorage}.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    public Optional<String> whyLeftRunning(List<FenceDevice> unfence) throws InterruptedException {
        agents.readMetadata(devices);
        return UndeclaredStorage.in(devices, unfence, agents::metadataOf);
    }

    /** Why {@link #holdOff} would not keep the node off; empty if it would. */
    public Optional<String> whyNotHeldOff() throws InterruptedException {
        agents.readMetadata(devices);
        for (var device : devices) {
            if (agents.actionOf(device).isEmpty()) {
                return Optional.of("the default action of " + device.agent() + " is unknown");
            }
            if (agents.actionOf(device).equals("reboot") && !switchesOn(device)) {
                return Optional.of(device.agent() + " can only reboot");
            }
        }
        return Optional.empty();
    }

    /** Switches all devices on, which are the plugs that {@link #holdOff} has noted. A failure is only logged. */
    public void switchOn() throws InterruptedException {
        agents.readMetadata(devices);
        for (int index = 0; index < devices.size(); index++) {
            var agent = agents.metadataOf(devices.get(index));
            callOn(new Step(index, Optional.of(agent.isKnown() && !agent.canSwitch() ? "reboot" : "on")))
                    .ifPresent(failure -> LOG.warn("{} {}", victim, failure));
        }
    }

    private Outcome cutOff(Set<FenceDevice> switchedOff, boolean hold) throws InterruptedException {
        if (devices.isEmpty()) {
            return Outcome.failed(agents.refuseEmptyMethod());
        }
        agents.readMetadata(devices);
        var found = lookFirst(switchedOff);
        if (found.containsValue(State.ON)) {
            foundPower = ClusterEvent.Power.ON;
        } else if (switchedOff.isEmpty() && Set.copyOf(found.values()).equals(Set.of(State.OFF))) {
            foundPower = ClusterEvent.Power.OFF;
        }
        if (onlyIfOff && found.values().stream().anyMatch(state -> state != State.OFF)) {
            return Outcome.failed("its device no longer says that the node is off");
        }
        clock.begin(found.values());
        ordered = List.copyOf(before.keySet());
        rebooting = hold ? List.of() : ordered;
        var later = new ArrayList<Step>();
        var stillOff = new ArrayList<String>();
        var memory = new SavedMemory(agents);
        for (var step : steps(later, hold)) {
            var device = devices.get(step.device());
            var end = call(step);
            if (!end.success()) {
                noteSwitchedOff(switchedOff);
                return Outcome.failed(device.agent() + ": " + end.why());
            }
            var state = found.getOrDefault(device.plug(), State.UNASKED);
            memory.note(step.device(), device, step.action().orElse(agents.actionOf(device)), state, end);
            clock.cut(input(step), agents.metadataOf(device),
                    step.action().isEmpty() && agents.actionOf(device).equals("reboot"), state, end);
            if (end.missedPowerOn()) {
                stillOff.add(notSwitchedOn(device, "the device did not say \"on\" in time"));
            }
            if (end.hintsAtOff()) {
                before.replace(device.plug(), State.UNKNOWN, State.OFF);
            } else if (end.cutThePower()) {
                before.replace(device.plug(), State.OFF, State.ON);
            }
            if (hold && before.getOrDefault(device.plug(), State.OFF) != State.OFF) {
                switchedOff.add(device.plug());
            }
        }
        if (keepsMemory) {
            memory.plugs().forEach(plug -> before.replace(plug, State.OFF));
        }
        boolean discards = !keepsMemory && !memory.plugs().isEmpty();
        var failure = discards ? discard(memory) : Optional.<String>empty();
        if (failure.isPresent()) {
            return Outcome.failed(failure.get());
        }
        if (!hold) {
            switchOnAgain(later, stillOff);
        }
        failure = disproof();
        if (failure.isPresent()) {
            return Outcome.failed(failure.get());
        }
        boolean leftOff = before.containsValue(State.OFF);
        return new Outcome(true, leftOff, stillOff.stream().findFirst()
                .orElse(leftOff && discards ? Outcome.DISCARDED : ""));
    }

    /** Returns the reason of a failure. */
    private Optional<String> discard(SavedMemory memory) throws InterruptedException {
        var running = memory.runsAt(elsewhere);
        running = running.isPresent() ? running : disproof();
        return running.isPresent() ? running : memory.discard();
    }

    private Optional<String> disproof() throws InterruptedException {
        disproved = !witnessed.isEmpty() && witness.stillRuns();
        return disproved ? Optional.of(Disproof.of(victim, witnessed)) : Optional.empty();
    }

    /** Fills {@link #before}, and returns the state of each plug that a decision of this run rests on. */
    private Map<FenceDevice, State> lookFirst(Set<FenceDevice> switchedOff) throws InterruptedException {
        var found = new HashMap<FenceDevice, State>();
        for (var device : devices) {
            var plug = device.plug();
            if ((onlyIfOff || switchesOn(device) || device.asksVirtd()) && !found.containsKey(plug)) {
                boolean known = switchedOff.contains(plug) && !onlyIfOff;
                found.put(plug, known ? State.OFF : agents.query(device));
            }
            if (switchesOn(device)) {
                boolean returns = switchedOff.contains(plug) || revived.contains(plug)
                        || revivesOutlets && device.switchesOutlet();
                before.putIfAbsent(plug, returns ? State.ON : found.get(plug));
            }
        }
        return found;
    }

    /** The steps that fence; those that switch on again are added to {@code later}, whatever their configured order. */
    private List<Step> steps(List<Step> later, boolean hold) {
        var steps = new ArrayList<Step>();
        for (int index = 0; index < devices.size(); index++) {
            var device = devices.get(index);
            if (!switchesOn(device) || !hold && switching(device) == Switching.REBOOT) {
                steps.add(new Step(index, Optional.empty()));
            } else if (agents.actionOf(device).equals("reboot")) {
                steps.add(new Step(index, OFF));
                later.add(new Step(index, Optional.of("on")));
            } else {
                later.add(new Step(index, Optional.empty()));
            }
        }
        return steps;
    }

    private Switching switching(FenceDevice device) {
        var agent = agents.metadataOf(device);
        // The agent's own reboot would resume a machine that has been suspended since the query.
        boolean resumes = device.callsSuspendedOff() && !device.asksVirtd();
        boolean whole = devices.size() == 1 && !resumes || agent.isKnown() && !agent.canSwitch();
        return Switching.of(before.get(device.plug()), whole && agents.actionOf(device).equals("reboot"));
    }

    private void switchOnAgain(List<Step> steps, List<String> failures) throws InterruptedException {
        var twin = unstopped();
        for (var step : steps) {
            if (switching(devices.get(step.device())) != Switching.OFF_ONLY) {
                twin.callOn(step).ifPresent(failures::add);
            }
        }
    }

    /** Returns the line about a failure. */
    private Optional<String> callOn(Step step) throws InterruptedException {
        var end = call(step);
        return end.success() ? Optional.empty() : Optional.of(notSwitchedOn(devices.get(step.device()), end.why()));
    }

    private static String notSwitchedOn(FenceDevice device, String why) {
        return "is off, but " + device.agent() + " failed to switch it on: " + why;
    }

    /** A twin that goes on after {@link #stop}, which may come just after the power has gone. */
    private MethodRun unstopped() {
        return new MethodRun(victim, devices, agents.unstopped());
    }

    /** After a failure: a plug that was on and is off now was switched by this run, so the next may switch it on. */
    private void noteSwitchedOff(Set<FenceDevice> switchedOff) throws InterruptedException {
        var asker = agents.unstopped().at(agents.pace());
        for (var plug : before.entrySet()) {
            if (plug.getValue() == State.ON && asker.query(plug.getKey()) == State.OFF) {
                switchedOff.add(plug.getKey());
            }
        }
    }

    /** Whether the device ends by switching the node on, in a way that can be left out. */
    private boolean switchesOn(FenceDevice device) {
        var action = agents.actionOf(device);
        var agent = agents.metadataOf(device);
        return action.equals("on") || action.equals("enable")
                || action.equals("reboot") && (!agent.isKnown() || agent.actions().contains("off"));
    }

    private AgentInput input(Step step) {
        return agents.input(devices.get(step.device()), step.action());
    }

    private FenceAgentProcess.End call(Step step) throws InterruptedException {
        return agents.call(step.device(), devices.get(step.device()), step.action());
    }

    /**
     * Ends it from another thread, but not between the two halves of a reboot. The agent stands still while the devices
     * are asked, because it must not cut the power of a node that has won the race. It goes on only if that is gone.
     *
     * @param patience how long a device may take to say "off"
     */
    public void stopUnlessOff(Duration patience) throws InterruptedException {
        agents.freeze(true);
        boolean off = false;
        try {
            off = !rebooting.isEmpty() && unstopped().awaitOff(rebooting, patience);
        } finally {
            if (off) {
                agents.freeze(false);
            } else {
                stop();
            }
        }
    }

    private boolean awaitOff(List<FenceDevice> plugs, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        for (var plug : plugs) {
            for (var state = State.ON; state != State.OFF;) {
                var left = Duration.ofNanos(end - System.nanoTime());
                if (state != State.ON || !left.isPositive()) {
                    return false;
                }
                state = agents.query(plug, left);
                Thread.sleep(state == State.ON ? BETWEEN_QUERIES : Duration.ZERO);
            }
        }
        return true;
    }

    /**
     * Ends it at once with the agent that runs, from any thread; {@link #fence} returns without success. A run that has
     * cut the node off already still switches it on again.
     */
    public void stop() {
        agents.stop();
    }
}
