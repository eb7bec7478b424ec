package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;

/**
 * The memory of a suspended machine, which some agents call off. Their {@code off} does nothing to such a machine, and
 * anybody could resume it after the failover. So fencing resumes it first, while its services have no other owner, and
 * then switches it off. A machine that was really off gets a few seconds of power.
 */
final class SavedMemory {
    private static final String MISSING_AS_OFF = "missing_as_off";

    private SavedMemory() {}

    /** Runs a device's agent. */
    @FunctionalInterface
    interface Agent {
        FenceAgentProcess.End call(FenceDevice device, String action) throws InterruptedException;
    }

    /** Discards it on a device that has just said "off". Returns the reason of a failure. */
    static Optional<String> discard(FenceDevice device, Agent agent) throws InterruptedException {
        // With that setting, the agent would wait in vain for a machine that does not exist to come on.
        var strict = new FenceDevice(device.name(), device.agent(), strict(device.own()), strict(device.shared()));
        var on = agent.call(strict, "on");
        if (on.foundNoMachine() && !strict.equals(device)) {
            return Optional.empty();
        }
        if (!on.success()) {
            return failure(device, "cannot be started: " + on.why());
        }
        var off = agent.call(device, "off");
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
                + "; discard its saved state and leave it off, then run 'quorate fence confirm'");
    }
}
