package org.quorate.rgmanager.rgtest;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.quorate.rgmanager.agent.FileParameters;
import org.quorate.rgmanager.agent.ResourceAgentProcess;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** The handling of agent calls in rg_test. */
@FunctionalInterface
interface AgentCalls {
    /** Carries it out and gives back the agent's exit code. */
    int run(RunAgent call) throws InterruptedException;

    /** Says what would be run; it always succeeds. */
    static AgentCalls inWords(PrintStream out) {
        return call -> {
            out.println(call.line());
            return 0;
        };
    }

    /** Runs the agent of a folder; failures are told. */
    static AgentCalls really(Path folder, PrintStream err) {
        return call -> {
            OptionalInt exitCode = exitCode(folder, call, err);
            if (exitCode.isEmpty()) {
                err.println(call.timedOut());
            } else if (exitCode.getAsInt() != 0) {
                err.println(call.failure(exitCode.getAsInt()));
            }
            return exitCode.orElse(ResourceAgentProcess.FAILED);
        };
    }

    private static OptionalInt exitCode(Path folder, RunAgent call, PrintStream err) throws InterruptedException {
        try {
            var process = ResourceAgentProcess.start(folder, new FileParameters().resolve(call, System.err::println),
                    ProcessBuilder.Redirect.INHERIT);
            return process.await(call.timeout());
        } catch (NoSuchFileException missing) {
            err.println("There is no agent " + missing.getMessage());
            return OptionalInt.of(ResourceAgentProcess.NOT_INSTALLED);
        } catch (IOException notRunnable) {
            err.println(notRunnable.getMessage());
            return OptionalInt.of(ResourceAgentProcess.CANNOT_RUN);
        }
    }
}
