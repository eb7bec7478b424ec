package org.quorate.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.quorate.fencing.StatusCheck.State;

/**
 * Times one run of a method, from its first order until the node is off. Only the switching of a running node by a
 * device that answers tells that device's speed: the wait for a network that is down does not.
 */
final class SwitchingClock {
    /** When the first order was given. */
    private long beganNanos;
    /** The time until the end of the latest call, less the waits that came after the power had gone. */
    private Duration took = Duration.ZERO;
    /** Whether each call has waited for the power to go and for nothing else, and none has found the node off. */
    private boolean switched = true;
    /** Whether each device has answered at first, and each call has evidence that the node ran until then. */
    private boolean seenOn = true;

    /** The queries before the first order have ended with these answers. */
    void begin(Collection<State> found) {
        beganNanos = System.nanoTime();
        seenOn &= !found.contains(State.UNKNOWN);
    }

    /**
     * A call that cuts the node off has succeeded.
     *
     * @param reboot whether it has also switched the node on
     * @param found  what the device said before
     */
    void cut(AgentInput input, AgentMetadata agent, boolean reboot, State found, FenceAgentProcess.End end) {
        var whole = Duration.ofNanos(System.nanoTime() - beganNanos);
        // The library sleeps for power_wait after "off", and again after "on".
        var sleep = Duration.ofSeconds(input.seconds("power_wait", agent));
        took = reboot && whole.compareTo(sleep.multipliedBy(2)) > 0 ? whole.minus(sleep) : whole;
        // After the order to cycle, the agent returns without a look at the power.
        boolean cycles = reboot && input.value("method").orElse(agent.defaults().getOrDefault("method", ""))
                .equalsIgnoreCase("cycle");
        switched &= !cycles && !end.hintsAtOff() && !end.missedPowerOn() && (found != State.OFF || end.cutThePower());
        seenOn &= found == State.ON || end.cutThePower();
    }

    /** As {@link MethodRun#took}. */
    Optional<Duration> took(boolean knownRunning) {
        return Optional.of(took).filter(time -> !time.isZero() && switched && (seenOn || knownRunning));
    }
}
