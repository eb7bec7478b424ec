package org.quorate.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceDevice;
import org.quorate.margin.Margin;
import org.quorate.margin.Timed;
import org.quorate.system.Shortage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agents of one run of a method or of a test, one after the other. Any thread can freeze or stop them. */
final class AgentSequence {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSequence.class);

    /** The agent that was started last. Guarded by this, as are the fields below. */
    private Optional<FenceAgentProcess> running = Optional.empty();
    private boolean frozen;
    private boolean stopped;

    /**
     * Runs an agent to its end. One that cannot begin for a {@link Shortage} is tried again. The reason of a failure
     * has no passwords.
     */
    FenceAgentProcess.End run(AgentCall call) throws IOException, InterruptedException {
        return run(call, _ -> { });
    }

    /** Runs the agent of a node's device. The time of a call that has worked goes to {@code times}. */
    FenceAgentProcess.End run(AgentCall call, String node, FenceDevice device, AgentMetadata agent,
            Consumer<Margin> times) throws IOException, InterruptedException {
        return run(call, took -> {
            var timed = new Timed(Timed.Kind.FENCE, node, device.name(),
                    call.input().value("action").orElse(agent.defaultAction()).toLowerCase(Locale.ROOT), 0);
            var limit = FenceLimits.of(timed, device, agent);
            times.accept(Margin.ofOne(timed, limit, took.toMillis(), limit.paceMillis(), System.currentTimeMillis()));
        });
    }

    private FenceAgentProcess.End run(AgentCall call, Consumer<Duration> worked)
            throws IOException, InterruptedException {
        LOG.debug("input for {}: {}", call.program(), call.input());
        return Shortage.outlast(call.program().toString(), call.limit(), () -> {
            if (!mayBegin()) {
                return new FenceAgentProcess.End(-1, new byte[0], "stopped");
            }
            long began = System.nanoTime();
            var end = begin(FenceAgentProcess.start(call.program(), List.of(), call.input().text()))
                    .await(call.limit(), call.input()::withoutSecrets);
            // A reboot that has given up waiting for "on" has met its timeout, and only counts as a success.
            if (end.success() && !end.missedPowerOn() || end.isStatusOff()) {
                worked.accept(Duration.ofNanos(System.nanoTime() - began));
            }
            return end;
        });
    }

    private synchronized boolean mayBegin() throws InterruptedException {
        while (frozen && !stopped) {
            wait();
        }
        return !stopped;
    }

    private synchronized FenceAgentProcess begin(FenceAgentProcess process) {
        running = Optional.of(process);
        if (stopped) {
            process.stop();
        } else if (frozen) {
            process.freeze(true);
        }
        return process;
    }

    /** Holds up the running agent and all later ones, or lets them go on. */
    synchronized void freeze(boolean now) {
        frozen = now;
        running.ifPresent(process -> process.freeze(now));
        notifyAll();
    }

    /** Ends the running agent, and lets no other begin. */
    synchronized void stop() {
        stopped = true;
        running.ifPresent(FenceAgentProcess::stop);
        notifyAll();
    }

    synchronized boolean isStopped() {
        return stopped;
    }
}
