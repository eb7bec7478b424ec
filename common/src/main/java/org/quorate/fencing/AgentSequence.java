package org.quorate.fencing;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.system.Shortage;

/** The agents of one run of a method, one after the other. Any thread can freeze or stop them. */
final class AgentSequence {
    /** The agent that was started last. Guarded by this, as are the fields below. */
    private Optional<FenceAgentProcess> running = Optional.empty();
    private boolean frozen;
    private boolean stopped;

    /** Runs an agent to its end. One that cannot begin for a {@link Shortage} is tried again. */
    FenceAgentProcess.End run(Path program, String input, Duration limit) throws IOException, InterruptedException {
        return Shortage.outlast(program.toString(), limit, () -> mayBegin()
                ? begin(FenceAgentProcess.start(program, List.of(), input)).await(limit)
                : new FenceAgentProcess.End(-1, new byte[0], "stopped"));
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
}
