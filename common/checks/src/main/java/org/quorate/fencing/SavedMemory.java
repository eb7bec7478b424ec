package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.StatusCheck.State;

/**
 * The memory of a suspended machine, which some agents call off. Their {@code off} does nothing to such a machine, and
 * anybody could resume it after the failover. So fencing resumes it first, while its services have no other owner, and
 * then switches it off. A machine that was really off gets a few seconds of power.
 */
final class SavedMemory {
    private static final String MISSING_AS_OFF = "missing_as_off";

    private final MethodAgents agents;
    /** The devices that have carried out an {@code off}, by their position in the method. */
    private final SortedMap<Integer, FenceDevice> switchedOff = new TreeMap<>();
    /** Whether a hypervisor has found the machine running. It is then saved on none. */
    private boolean cutRunning;

    SavedMemory(MethodAgents agents) {
        this.agents = agents;
    }

    /**
     * Takes note of a successful call.
     *
     * @param before what the device said just before it
     */
    void note(int position, FenceDevice device, String action, State before, FenceAgentProcess.End end) {
        cutRunning |= device.callsSuspendedOff() && (device.asksVirtd() ? before == State.ON : end.cutThePower());
        if (action.equals("off")) {
            switchedOff.put(position, device);
        }
    }

    /** The plugs that may still have the machine's memory. */
    List<FenceDevice> plugs() {
        return switchedOff.values().stream().filter(this::mayKeepMemory).map(FenceDevice::plug).toList();
    }

    private boolean mayKeepMemory(FenceDevice device) {
        return Switching.leavesMemory(device.callsSuspendedOff(), cutRunning);
    }

    /** Why the machine must not be started: a second copy would write to the system disk of the one at these plugs. */
    Optional<String> runsAt(List<FenceDevice> elsewhere) throws InterruptedException {
        agents.readMetadata(elsewhere);
        for (var plug : elsewhere) {
            if (agents.query(plug) == State.ON) {
                return Optional.of("the machine is off here, but device " + plug.name() + " says that it runs");
            }
        }
        return Optional.empty();
    }

    /** Discards it at all {@link #plugs}. Returns the reason of a failure. */
    Optional<String> discard() throws InterruptedException {
        for (var use : switchedOff.entrySet()) {
            var failure = mayKeepMemory(use.getValue()) ? discard(use.getKey(), use.getValue())
                    : Optional.<String>empty();
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    private Optional<String> discard(int position, FenceDevice device) throws InterruptedException {
        // With that setting, the agent would wait in vain for a machine that does not exist to come on.
        var strict = new FenceDevice(device.name(), device.agent(), strict(device.own()), strict(device.shared()));
        var on = agents.call(position, strict, Optional.of("on"));
        if (on.foundNoMachine() && !strict.equals(device)) {
            return Optional.empty();
        }
        if (!on.success()) {
            return failure(device, "cannot be started: " + on.why());
        }
        var off = agents.call(position, device, Optional.of("off"));
        if (!off.success()) {
            return failure(device, "was started, but cannot be switched off again: " + off.why());
        }
        return off.hintsAtOff() ? failure(device, "was started, but was off again by itself") : Optional.empty();
    }

    private static List<Setting> strict(List<Setting> settings) {
        return settings.stream().filter(one -> !one.name().replace('-', '_').equals(MISSING_AS_OFF)).toList();
    }

    private static Optional<String> failure(FenceDevice device, String what) {
        return Optional.of(device.agent() + ": the machine may only be suspended, and " + what
                + "; discard its saved state and leave it off, then run 'quorate fence confirm NODE --yes'");
    }
}
