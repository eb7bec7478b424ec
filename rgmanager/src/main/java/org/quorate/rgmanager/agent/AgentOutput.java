package org.quorate.rgmanager.agent;

import java.io.OutputStream;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.agents.AgentSecrets;
import org.quorate.cause.FailureCause;
import org.quorate.cause.OutputTail;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** The output of one call of an agent. Its beginning goes to the log, and its end says why the call has failed. */
final class AgentOutput {
    private static final int KEPT_BYTES = 64 << 10;

    private final RunAgent run;
    private final Consumer<String> log;
    private final OutputTail tail = new OutputTail(KEPT_BYTES);

    AgentOutput(RunAgent run, Consumer<String> log) {
        this.run = run;
        this.log = log;
    }

    /** Logs a line that stands for the agent's own. */
    void note(String line) {
        log.accept(line);
        tail.writeLine(line);
    }

    /** Logs a line that is no cause of a failure. */
    void progress(String line) {
        log.accept(line);
    }

    /** Logs why the call has failed although its agent has succeeded. That takes the place of the agent's words. */
    void fail(String cause) {
        log.accept(cause);
        tail.writeLine("ocf-exit-reason:" + cause);
    }

    /** Adds a line to the cause without logging it. */
    void remember(String line) {
        tail.writeLine(line);
    }

    /** A sink for the output of one process. */
    OutputStream sink() {
        var excerpt = new OutputExcerpt(log);
        return new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                excerpt.write(bytes, offset, length);
                tail.write(bytes, offset, length);
            }

            @Override
            public void close() {
                excerpt.close();
            }
        };
    }

    /** The error lines as one; empty if there were none. */
    String cause(boolean killed) {
        String text = tail.text(killed).lines().filter(line -> !run.isProbe() || Identity.ofLine(line).isEmpty())
                .collect(Collectors.joining("\n"));
        return text.isBlank() ? "" : FailureCause.of(text, AgentSecrets.hiding(run.environment())).text();
    }
}
